package specflags

import (
	"fmt"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/manifest"
)

func FuzzReady(f *testing.F) {
	wants := map[string]string{
		"8080": "{8080  [] 0 0}", "/healthz": "{0 /healthz [] 0 0}", "81/a?b=c": "{81 /a?b=c [] 0 0}", "pg_isready -q": "{0  [pg_isready -q] 0 0}",
		"exec /bin/check": "{0  [/bin/check] 0 0}", "test -e $HOME/up": "{0  [sh -c test -e $HOME/up] 0 0}", "0": "not a port", "70000": "not a port",
		"http://localhost/": "is a URL",
	}
	for text := range wants {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		r := &steading.Runtime{Ports: []steading.Port{{Port: 80}}}
		err := (&Settings{Ready: text}).applyReady(r)
		if got := fmt.Sprint(r.Ready, err); !strings.Contains(got, wants[text]) || (err == nil && r.Ready == nil) != (strings.TrimSpace(text) == "") {
			t.Errorf("%q: got %s, want %s", text, got, wants[text])
		}
	})
}

func FuzzHours(f *testing.F) {
	wants := map[string]string{
		"Mon-Fri 8:00-20:00 Europe/Berlin": "{0 8 * * 1-5 43200 Europe/Berlin}", "fri-monday,Wed 22:30-6 UTC": "{30 22 * * 5-7,1,3 27000 UTC}",
		"0-24 UTC": "{0 0 * * * 86400 UTC}", "Sun-Thu 9-17 Asia/Jerusalem": "{0 9 * * 7,1-4 28800", "8-8 UTC": "different times",
		"8-25 UTC": "different times", "Mo-Fr 8-20": "write days as", "8-20 Berlin": "IANA", "8-20 Local": "IANA", "0 8 * * 1-5": "Mon-Fri",
	}
	for text := range wants {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		w, err := parseHours(text)
		if got := fmt.Sprint(w, err); !strings.Contains(got, wants[text]) || err == nil && (w.DurationSeconds < 60 || w.DurationSeconds > 86400) {
			t.Errorf("%q: got %s, want %s", text, got, wants[text])
		}
	})
}

func FuzzSettingsGiveAManifestThatReadsBack(f *testing.F) {
	f.Add("api=80", "A=\u009b\n---\n", "cm/a", "1.5Gi")
	f.Add("=", "=", "/", "1e999999999")
	f.Fuzz(func(t *testing.T, port, variable, source, memory string) {
		s, e := Settings{Ports: []string{port}, Variables: []string{variable}, Sources: []string{source}, Memory: memory}, &steading.Environment{}
		out := &strings.Builder{}
		if s.Apply(e) != nil || terminal.Encode(out, terminal.YAML, manifest.Of(e)) != nil {
			return
		}
		if back, err := manifest.Read(strings.NewReader(out.String())); err != nil || back.Spec.Runtime.Ports[0].Port != e.Spec.Runtime.Ports[0].Port {
			t.Errorf("%v:\n%s", err, out)
		}
	})
}

func TestHostFlagsBuildAnAllowlist(t *testing.T) {
	for want, s := range map[string]Settings{
		"[none] ":                           {Hosts: []string{"none"}},
		"[none] Audit":                      {EgressMode: "Audit"},
		"[npm api.models.test] ":            {Hosts: []string{"API.models.test", "npm"}},
		"[npm git.forge.test:443] ":         {Hosts: []string{"npm"}, Repository: "https://git.forge.test/shop"},
		"[*.forge.test git.forge.test:22] ": {Hosts: []string{"*.forge.test"}, Repository: "git@git.forge.test:shop"},
		"[*.forge.test] ":                   {Hosts: []string{"*.forge.test"}, Repository: "https://git.forge.test/shop"},
	} {
		spec := &steading.EnvironmentSpec{}
		if err := s.applyNetwork(spec); err != nil || !spec.Network.Isolated {
			t.Fatalf("%s: got %+v: %v", want, spec.Network, err)
		}
		if got := fmt.Sprint(allowlist.Entries(*spec.Network.Egress), " ", spec.Network.Egress.Mode); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	spec := &steading.EnvironmentSpec{}
	if err := (&Settings{Repository: "https://git.forge.test/shop"}).applyNetwork(spec); err != nil || spec.Network != nil {
		t.Errorf("without the flags, got %+v: %v", spec.Network, err)
	}
}
