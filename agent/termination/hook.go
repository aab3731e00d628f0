package termination

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
)

// A HookError is the failure of a postStart or preStop hook. Its text is the container's termination message, in the format
// "FIELD[INDEX] CAUSE". Only the wording of the cause may change: a pod keeps its agent until it stops, and released plugins read the field.
type HookError struct {
	// Field is the container's field that has the hook, and Index is the hook's position in that field.
	Field string
	Index int
	Cause error
}

func (e *HookError) Error() string { return fmt.Sprintf("%s[%d] %v", e.Field, e.Index, e.Cause) }

func (e *HookError) Unwrap() error { return e.Cause }

var hookFormat = regexp.MustCompile(`(?s)^(\w+)\[(\d+)\] (.*)$`)

// ParseHookError decodes a termination message, and reports whether it has the format of a [HookError].
func ParseHookError(message string) (*HookError, bool) {
	m := hookFormat.FindStringSubmatch(message)
	if m == nil {
		return nil, false
	}
	index, err := strconv.Atoi(m[2])
	return &HookError{Field: m[1], Index: index, Cause: errors.New(m[3])}, err == nil
}
