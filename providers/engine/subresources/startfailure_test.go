package subresources

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/steading-dev/steading/providers/engine"
)

// A scriptedEngine responds to every command with the given writes and exit code.
type scriptedEngine struct {
	engine.Engine
	writes []string
	code   int
}

func (e scriptedEngine) Exec(_ context.Context, _ string, _ engine.Command, s engine.Streams) (int, error) {
	for _, text := range e.writes {
		if _, err := io.WriteString(s.Stdout, text); err != nil {
			return 0, err
		}
	}
	return e.code, nil
}

func TestDockersStartFailureIsAnErrorInsteadOfOutput(t *testing.T) {
	const failure = `OCI runtime exec failed: exec failed: unable to start container process: exec: "nope": executable file not found in $PATH: unknown`
	for name, tc := range map[string]struct {
		writes      []string
		code        int
		stdout, err string
	}{
		"CannotStart":     {[]string{failure + "\r\n"}, 126, "", failure},
		"Missing":         {[]string{failure + "\r\n"}, 127, "", failure},
		"OwnExitCode":     {[]string{"a"}, 126, "a", "the command exited with code 126"},
		"PrintsTheText":   {[]string{failure}, 0, failure, "<nil>"},
		"PrintsMoreAfter": {[]string{failure, "a"}, 126, failure + "a", "the command exited with code 126"},
		"PrintsItLater":   {[]string{"a", failure}, 126, "a" + failure, "the command exited with code 126"},
	} {
		var stdout strings.Builder
		err := runCommand(t.Context(), container{engine: scriptedEngine{writes: tc.writes, code: tc.code}}, engine.Command{}, engine.Streams{Stdout: &stdout})
		if stdout.String() != tc.stdout || fmt.Sprint(err) != tc.err {
			t.Errorf("%s: got the output %q and %v", name, &stdout, err)
		}
	}
}
