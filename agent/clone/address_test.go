package clone

import (
	"strings"
	"testing"
)

// FuzzAURLCannotBeReadAsACommandLineOption checks that neither the URL nor its host looks like an option, because git and ssh receive both
// as arguments.
func FuzzAURLCannotBeReadAsACommandLineOption(f *testing.F) {
	for _, seed := range []string{"https://Git.Example:443/a%20b/", "git@host:a/b.git", "ssh://-oProxyCommand=x/a", "a@b:-c", "https://u:p@h/a"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		a, err := parseRepoURL(text)
		if err != nil {
			return
		}
		for _, part := range []string{a.text, a.host, a.path} {
			if strings.HasPrefix(part, "-") || strings.ContainsAny(part, " \n") {
				t.Errorf("%q has the part %q", text, part)
			}
		}
		if !a.sameRepository(text) {
			t.Errorf("%q is not its own repository", text)
		}
	})
}
