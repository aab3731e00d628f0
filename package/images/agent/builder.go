package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"

	"github.com/steading-dev/steading/agent/builder"
)

func runBuilder(ctx context.Context, bytes string, plainHosts []string) error {
	size, err := strconv.ParseInt(bytes, 10, 64)
	if err != nil {
		return err
	}
	err = builder.DefaultPod().Daemon(ctx, size, plainHosts)
	if errors.Is(err, builder.ErrFull) {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(builder.ExitFull)
	}
	return err
}
