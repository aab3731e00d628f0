package subresources

import (
	"net/url"
	"reflect"
	"testing"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/providers/engine"
)

func TestExecAcceptsAUserADirectoryAndVariables(t *testing.T) {
	got, err := commandOf(url.Values{"command": {"id"}, "user": {"dev:staff"}, "workingDir": {"/a b"}, "env": {"A=1", "B=", "A=x=$y"}})
	want := engine.Command{Args: []string{"id"}, User: "dev:staff", WorkingDir: "/a b", Env: map[string]string{"A": "x=$y", "B": ""}}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, %v", got, err)
	}
	for _, query := range []url.Values{{}, {"command": {"id"}, "workingDir": {"src"}}, {"command": {"id"}, "env": {"A"}}, {"command": {"id"}, "env": {"=1"}}} {
		if _, err := commandOf(query); !kerrors.IsBadRequest(err) {
			t.Errorf("%v: got %v", query, err)
		}
	}
}
