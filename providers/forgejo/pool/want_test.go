package pool

import (
	"strings"
	"testing"
)

// TestLongNamesOfJobsAreCut checks that job names are truncated, because each RunnerInstance holds a copy and workflow authors choose the
// names.
func TestLongNamesOfJobsAreCut(t *testing.T) {
	j := job(1)
	j.Name = strings.Repeat("x", 254) + strings.Repeat("é", 1<<20)
	if name := queued(j).Name; name != strings.Repeat("x", 254) {
		t.Errorf("%d bytes are on record, which end in %q", len(name), name[250:])
	}
}
