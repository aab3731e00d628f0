package termination

import "testing"

func TestAHookErrorKeepsItsReleasedFormat(t *testing.T) {
	const released = "preStop[12] failed (exit status 1): postStart[0] is in the output"
	e, ok := ParseHookError(released)
	if !ok || e.Field != "preStop" || e.Index != 12 || e.Error() != released {
		t.Errorf("got %#v, %t", e, ok)
	}
	for _, other := range []string{"", Finished, Exhausted, "preStop[] is empty", "the log has preStop[0] in it"} {
		if e, ok := ParseHookError(other); ok {
			t.Errorf("%q is parsed as %#v", other, e)
		}
	}
}
