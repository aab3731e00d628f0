package textfile

import (
	"bytes"
	"fmt"
	"regexp"
)

// mistakes are the results of saving a file in a legacy encoding, or of pasting text from a web page or a chat, which
// parsers report only as an unexpected token.
var mistakes = []struct {
	pattern *regexp.Regexp
	cause   string
}{
	{regexp.MustCompile(`\x{fffd}`), "a character in another encoding: save the file as UTF-8"}, // The pattern matches any invalid byte.
	{regexp.MustCompile("(?m)^```"), "a Markdown code fence: remove the lines with ```"},
	{regexp.MustCompile(`[\x{a0}\x{202f}\x{200b}\x{feff}]`), "a no-break space or an invisible character: retype the line"},
	{regexp.MustCompile(`[\x{2018}\x{2019}\x{201c}\x{201d}]`), `typographic quotes: use " or ' around a value`},
}

var tabIndentation = regexp.MustCompile(`(?m)^ *\t`)

// Explain adds a probable cause to the error of a parser that has rejected a text.
func Explain(err error, text []byte) error {
	for _, m := range mistakes {
		if at := m.pattern.FindIndex(text); at != nil {
			return withCause(err, text[:at[0]], m.cause)
		}
	}
	return err
}

// ExplainYAML is like [Explain], and also finds the tabs that YAML forbids.
func ExplainYAML(err error, text []byte) error {
	if at := tabIndentation.FindIndex(text); at != nil {
		return withCause(err, text[:at[0]], "a tab in its indentation: indent with spaces")
	}
	return Explain(err, text)
}

func withCause(err error, before []byte, cause string) error {
	return fmt.Errorf("%w. Line %d has %s", err, bytes.Count(before, []byte("\n"))+1, cause)
}
