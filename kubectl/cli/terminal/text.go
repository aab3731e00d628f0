package terminal

import (
	"io"

	"github.com/steading-dev/steading/internal/bytesize"
	"github.com/steading-dev/steading/internal/client/display"
)

// Plain makes text safe for one line of a terminal. See [display.Plain].
func Plain(text string) string { return display.Plain(text) }

// Say writes one escaped line, unless w is nil.
func Say(w io.Writer, line string) { display.Say(w, line) }

// Sayf is [Say] with a format.
func Sayf(w io.Writer, format string, args ...any) { display.Sayf(w, format, args...) }

// Bytes formats an amount in the units of Kubernetes, such as 1.5Mi.
func Bytes(n int64) string { return bytesize.Format(n) }
