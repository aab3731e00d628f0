package pull

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/imagename"
)

// refusing is a node whose registry accepts only the password "right". It records the passwords that it receives.
type refusing struct {
	engine.Images

	sent []string
}

func (r *refusing) Pull(_ context.Context, name string, logins engine.Logins) error {
	image, _ := imagename.Parse(name)
	password := imagename.Login(image, logins).Password
	if r.sent = append(r.sent, password); password != "right" {
		return errors.New("denied")
	}
	return nil
}

func TestALoginIsSentOnlyToItsRegistry(t *testing.T) {
	logins := engine.Logins{
		"index.docker.io": {Password: "hub"}, "*.example.com": {Password: "wild"},
		"example.com:5000": {Password: "right"}, "example.com:5000/team": {Password: "expired"}, "example.com:5000/other": {Password: "other"},
	}
	for name, want := range map[string]string{
		"redis": "hub", "eu.example.com/x": "wild", "example.com/x": "",
		"example.com:5000/x:1": "right", "example.com:5000/team/x": "expired right",
	} {
		on := &refusing{}
		err := withEachLogin(t.Context(), on, name, logins)
		if got := strings.Join(on.sent, " "); got != want || (err == nil) != strings.HasSuffix(want, "right") {
			t.Errorf("%s: sent %q with the result %v, want %q", name, got, err, want)
		}
	}
}
