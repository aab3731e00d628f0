package framework

import (
	stderrors "errors"
	"regexp"
	"strings"
)

// longest is the length in bytes at which a condition's message is truncated.
const longest = 1024

// varying lists the patterns that differ between two occurrences of one failure, and their replacements.
var varying = []struct {
	what *regexp.Regexp
	with string
}{
	{regexp.MustCompile(`(?i)(resource ?version"?[:= ]+)"?\d+"?`), "$1<version>"},
	{regexp.MustCompile(`\b0x[0-9a-fA-F]{6,}\b`), "<address>"},
	{regexp.MustCompile(`(?:\d{1,3}(?:\.\d{1,3}){3}|\[[0-9a-fA-F:]+\]):\d+->`), ""},
	{regexp.MustCompile(`\d{4}[-/]\d{2}[-/]\d{2}[T ]\d{2}:\d{2}:\d{2}(?:\.\d+)?(?: ?(?:Z|UTC|[+-]\d{2}:?\d{2}))*(?: m=[+-][\d.]+)?`), "<time>"},
	{regexp.MustCompile(`\b\d+(?:\.\d+)?(?:ns|µs|us|ms)\b|\b(?:\d+h)?(?:\d+m)?\d+\.\d+s\b`), "<duration>"},
	{regexp.MustCompile(`(?i)(request[-_ ]?id"?[:= ]+)"?[-\w]+"?`), "$1<id>"},
}

// uid matches a UID and any Steading annotation key before it. A UID after such a key is kept, because the user has to copy it.
var uid = regexp.MustCompile(`(?:steading\.dev/[-a-z]+: )?[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}`)

// lineBreak matches a newline and the space around it. kubectl cuts a column at the first newline.
var lineBreak = regexp.MustCompile(`\s*\n\s*`)

// Clean strips the varying parts from an error's message: UIDs, resource versions, ephemeral ports, times and memory addresses. A
// condition with that message then changes only when its cause does. The result is one line, for kubectl's columns, and wraps
// err. A [NotOursError] is returned unchanged, because the user needs its UID.
func Clean(err error) error {
	if err == nil || stderrors.As(err, new(*NotOursError)) {
		return err
	}
	msg := CleanMessage(err.Error())
	if msg == err.Error() {
		return err
	}
	return &cleaned{msg: msg, err: err}
}

// CleanMessage is [Clean] for a string.
func CleanMessage(msg string) string {
	msg = uid.ReplaceAllStringFunc(msg, func(found string) string {
		if strings.Contains(found, ": ") {
			return found
		}
		return "<uid>"
	})
	for _, v := range varying {
		msg = v.what.ReplaceAllString(msg, v.with)
	}
	msg = lineBreak.ReplaceAllString(strings.TrimSpace(msg), " ")
	if len(msg) > longest {
		msg = strings.ToValidUTF8(msg[:longest], "") + "..."
	}
	return msg
}

type cleaned struct {
	msg string
	err error
}

func (c *cleaned) Error() string { return c.msg }
func (c *cleaned) Unwrap() error { return c.err }
