package applyenv

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/steading-dev/steading/internal/client"
)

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
