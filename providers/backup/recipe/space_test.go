package recipe

import (
	"errors"
	"strings"
	"testing"
)

func TestAFullVolumeIsNotJustAFailedStatement(t *testing.T) {
	for line, full := range map[string]bool{
		`pg_restore: error: COPY failed for table "t": ERROR:  could not extend file "base/5/16": No space left on device`: true,
		`ERROR 1114 (HY000) at line 9: The table 't' is full`:                                                              true,
		`ERROR 1062 (23000) at line 9: Duplicate entry`:                                                                    false,
	} {
		f := &failures{}
		_, err := f.load(t.Context(), Target{}, "a database", strings.NewReader("ERROR: an earlier error\n"+line+"\n"), "sh", "-c", "cat >&2")
		if got := f.err(); err != nil || OutOfSpace(got) != full || errors.Is(got, ErrIncomplete) == full {
			t.Errorf("%s: got %v, %v", line, got, err)
		}
	}
}
