package publicrepo

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"

	"github.com/steading-dev/steading/test/fakes/imageregistry"
)

func TestOnlyADeniedReadProvesThatARepositoryIsPrivate(t *testing.T) {
	for status, want := range map[int]string{
		http.StatusOK: "spec.registry.public", http.StatusBadRequest: "cannot check",
		http.StatusUnauthorized: "<nil>", http.StatusForbidden: "<nil>", http.StatusNotFound: "<nil>",
	} {
		repository, err := name.NewRepository(imageregistry.Start(t, status) + "/acme/web")
		if err != nil {
			t.Fatal(err)
		}
		for range 2 { // The second check finds the empty image in place.
			if err := Check(t.Context(), repository, &authn.Basic{Username: "ada", Password: imageregistry.Password}); !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("with the status %d: got %v, want %s", status, err, want)
			}
		}
		if err := Check(t.Context(), repository.Repo("other"), &authn.Basic{Username: "ada", Password: "wrong"}); !strings.Contains(fmt.Sprint(err), "cannot push") {
			t.Errorf("with the status %d and a wrong password: got %v", status, err)
		}
	}
}
