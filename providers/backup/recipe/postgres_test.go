package recipe

import "testing"

func TestOnlyGrantorsFromBefore16AreDropped(t *testing.T) {
	const new16 = "GRANT reader TO app WITH INHERIT TRUE GRANTED BY boss;"
	for line, want := range map[string]string{
		"GRANT reader TO app GRANTED BY boss;":                       "GRANT reader TO app;",
		`GRANT "a b" TO "Jürgen" WITH ADMIN OPTION GRANTED BY boss;`: `GRANT "a b" TO "Jürgen" WITH ADMIN OPTION;`,
		new16: new16,
	} {
		if have := oldGrantor.ReplaceAllString(line, "$1;"); have != want {
			t.Errorf("%s became %s", line, have)
		}
	}
}
