package pull

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/providers/engine/imagename"
)

const config = `{"auths": {"https://index.docker.io/v1/": {"auth": "dTpwOnE="}, "example.com:5000": {"username": "a", "password": "b"}}}`

func TestALoginGoesOnlyToItsRegistry(t *testing.T) {
	logins, _ := parseLogins([]byte(config))
	for name, want := range map[string]string{"redis": "p:q", "example.com:5000/x:1": "b", "example.com/x": ""} {
		if image, _ := imagename.Parse(name); imagename.Login(image, logins).Password != want {
			t.Errorf("%s: got %v, want password %q", name, imagename.Login(image, logins), want)
		}
	}
}

func FuzzParseLogins(f *testing.F) {
	f.Add([]byte(config))
	f.Add([]byte(`{"auths": {"": null, "/": {"auth": ""}}}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		logins, _ := parseLogins(text)
		for host := range logins {
			if strings.Contains(host, "/") {
				t.Errorf("%q is no host", host)
			}
		}
	})
}
