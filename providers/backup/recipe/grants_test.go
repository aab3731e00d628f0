package recipe

import (
	"strings"
	"testing"
)

func FuzzGrantsKeepTheirNames(f *testing.F) {
	for _, name := range []string{"id", "`", "a`, `b", "x`) ON `y`.`z` TO `all", "DROP, ALTER", "注文;;"} {
		f.Add(name)
	}
	f.Fuzz(func(t *testing.T, name string) {
		if name == "" || strings.Contains(name, "\n") {
			return
		}
		name = "`" + strings.ReplaceAll(name, "`", "``") + "`"
		target := " ON " + name + "." + name + " TO " + name + ";\n"
		want := "END;\nGRANT SHOW VIEW" + target + "GRANT SELECT (" + name + ")" + target + "GRANT SELECT (`b`)" + target + "END;;"
		if have := tolerateStaleGrants("GRANT SHOW VIEW, SELECT (" + name + ", `b`)" + target); !strings.Contains(have, want) {
			t.Errorf("got %q, want %q in it", have, want)
		}
	})
}
