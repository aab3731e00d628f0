package kubectl

import (
	"fmt"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func FuzzReady(f *testing.F) {
	wants := map[string]string{
		"8080": "{8080  [] 0}", "/healthz": "{0 /healthz [] 0}", "81/a?b=c": "{81 /a?b=c [] 0}", "pg_isready -q": "{0  [pg_isready -q] 0}",
		"exec /bin/check": "{0  [/bin/check] 0}", "test -e $HOME/up": "{0  [sh -c test -e $HOME/up] 0}", "0": "not a port", "70000": "not a port",
		"http://localhost/": "is a URL",
	}
	for text := range wants {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		r := &steading.Runtime{Ports: []steading.Port{{Port: 80}}}
		err := (&settings{ready: text}).applyReady(r)
		if got := fmt.Sprint(r.Ready, err); !strings.Contains(got, wants[text]) || (err == nil && r.Ready == nil) != (strings.TrimSpace(text) == "") {
			t.Errorf("%q: got %s, want %s", text, got, wants[text])
		}
	})
}
