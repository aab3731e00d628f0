package applyenv

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/internal/client"
)

func TestOnlyAPassedTimeoutLimitsTheWholeCommand(t *testing.T) {
	for flags, want := range map[string][2]time.Duration{
		"":              {10 * time.Minute, 0},
		"--timeout=10m": {10 * time.Minute, 10 * time.Minute},
		"--timeout=0":   {0, 0},
	} {
		cmd, w := &cobra.Command{}, &Writer{}
		w.AddFlags(cmd)
		if err := cmd.ParseFlags(strings.Fields(flags)); err != nil || [2]time.Duration{w.Timeout, w.Limit} != want {
			t.Errorf("%q: each wait has %s and the command has %s, want %v (%v)", flags, w.Timeout, w.Limit, want, err)
		}
	}
}

func TestTheLimitIsNamedOnlyIfItCausedTheFailure(t *testing.T) {
	explained := fmt.Errorf("%w after 1ms; the platform keeps trying", client.ErrTimeout)
	afterExpiry := func(err error) func(context.Context) error {
		return func(ctx context.Context) error {
			<-ctx.Done()
			return err
		}
	}
	interrupted, interrupt := context.WithCancel(t.Context())
	interrupt()
	for want, err := range map[string]error{
		"timed out after 1ms: run the command again, with a longer --timeout (building web)": Within(t.Context(), time.Millisecond, afterExpiry(errors.New("building web"))),
		explained.Error(): Within(t.Context(), time.Millisecond, afterExpiry(explained)),
		"interrupted":     Within(interrupted, time.Hour, afterExpiry(errors.New("interrupted"))),
		"refused":         Within(t.Context(), 0, func(context.Context) error { return errors.New("refused") }),
	} {
		if err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
