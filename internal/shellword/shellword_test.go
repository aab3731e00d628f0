package shellword

import "testing"

func TestTheSpellingOfAWordDoesNotChange(t *testing.T) {
	for text, want := range map[string]string{
		"Az09_./:@+-": "Az09_./:@+-",
		"":            `''`,
		"a b":         `'a b'`,
		"it's":        `'it'\''s'`,
		"A=b":         `'A=b'`,
		"50%":         `'50%'`,
		"a,b":         `'a,b'`,
		"~":           `'~'`,
		"é":           `'é'`,
		"a\n":         "'a\n'",
		`$HOME\"*`:    `'$HOME\"*'`,
	} {
		if got := QuoteIfNeeded(text); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
	if got := Quote("plain"); got != "'plain'" {
		t.Errorf("got %s, want quotes", got)
	}
}
