package release

import (
	"encoding/base64"
	"fmt"
	"index/suffixarray"
	"strconv"
	"strings"
)

// redactor holds the values from Secrets, to redact them from errors.
type redactor struct{ values []any }

func (s *redactor) add(v any) { s.values = append(s.values, v) }

const (
	// shortest is the minimum length of a value that is redacted. Redacting a shorter value would reveal it, because the value could be
	// inferred from the gaps in the surrounding text.
	shortest = 4
	// longestError is the length in bytes of the longest error that is shown. A longer error may have been truncated in the middle of a
	// secret, so it is withheld entirely. This limit must stay below the length at which package render truncates errors.
	longestError = 32 << 10
	// withheld replaces a secret value.
	withheld = "(withheld)"
)

// redact removes secret values from an error's message.
func (s *redactor) redact(err error) error {
	if err == nil || len(s.values) == 0 {
		return err
	}
	msg := err.Error()
	if len(msg) > longestError {
		return &redactedError{msg: "the error is withheld: it is longer than 32 KiB, and may contain values from Secrets", err: err}
	}
	return &redactedError{msg: s.without(msg), err: err}
}

// without returns msg with secret values replaced. It builds an index of msg rather than of the values, because there may be many values.
func (s *redactor) without(msg string) string {
	index, found := suffixarray.New([]byte(msg)), map[string]bool{}
	ends := make([]int, len(msg)) // end of the longest match at each offset
	texts(s.values, func(text string) {
		if len(text) > len(msg) || found[text] {
			return
		}
		for _, at := range index.Lookup([]byte(text), -1) {
			found[text], ends[at] = true, max(ends[at], at+len(text))
		}
	})
	said := strings.Builder{}
	for i := 0; i < len(msg); {
		if ends[i] == 0 {
			said.WriteByte(msg[i])
			i++
			continue
		}
		said.WriteString(withheld)
		for end := ends[i]; i < end; i++ {
			end = max(end, ends[i])
		}
	}
	return said.String()
}

// texts calls say with each text form of the strings and numbers in v.
func texts(v any, say func(string)) {
	switch v := v.(type) {
	case map[string]any:
		for _, inner := range v {
			texts(inner, say)
		}
	case []any:
		for _, inner := range v {
			texts(inner, say)
		}
	case nil, bool:
	case string:
		forms(v, say)
	case float64:
		forms(strconv.FormatFloat(v, 'f', -1, 64), say)
	default:
		forms(fmt.Sprint(v), say)
	}
}

// forms calls say with v and with each of its lines, each in three forms: plain, escaped and base64-encoded.
func forms(v string, say func(string)) {
	form := func(text string) {
		if len(text) < shortest {
			return
		}
		quoted := strconv.Quote(text)
		say(text)
		say(quoted[1 : len(quoted)-1])
		say(base64.StdEncoding.EncodeToString([]byte(text)))
	}
	for line := range strings.SplitSeq(v, "\n") {
		form(strings.TrimSpace(line))
	}
	form(strings.TrimSpace(v))
	form(v)
}

// A redactedError wraps an error with a message that is free of secrets.
type redactedError struct {
	msg string
	err error
}

func (e *redactedError) Error() string { return e.msg }

func (e *redactedError) Unwrap() error { return e.err }
