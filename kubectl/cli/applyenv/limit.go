package applyenv

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/steading-dev/steading/internal/client"
)

// TimeoutFlag adds --timeout. Its default limits only each wait for the platform, because builds and backups can take much longer. A value
// that the user passes also limits the whole command.
func TimeoutFlag(cmd *cobra.Command, eachWait, whole *time.Duration) {
	cmd.Flags().DurationVar(eachWait, "timeout", 10*time.Minute, "How long the command may take; 0 means no limit. The default limits each wait instead")
	flag := cmd.Flags().Lookup("timeout")
	flag.Value = timeoutValue{Value: flag.Value, eachWait: eachWait, whole: whole}
}

type timeoutValue struct {
	pflag.Value
	eachWait, whole *time.Duration
}

func (v timeoutValue) Set(text string) error {
	err := v.Value.Set(text)
	*v.whole = *v.eachWait
	return err
}

// Within calls run with a context that expires after limit, unless limit is zero. If run fails because of that, the error names the limit.
func Within(ctx context.Context, limit time.Duration, run func(context.Context) error) error {
	limited, cancel := client.WithTimeout(ctx, limit)
	defer cancel()
	err := run(limited)
	if err == nil || limited.Err() == nil || ctx.Err() != nil || errors.Is(err, client.ErrTimeout) {
		return err
	}
	return fmt.Errorf("%w after %s: run the command again, with a longer --timeout (%s)", client.ErrTimeout, limit, err.Error())
}
