package main

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"time"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/freeze"
)

// runFreeze runs the subcommands of package freeze. It stores the record in /dev/shm, which is writable even in a container with a
// read-only image.
func runFreeze(ctx context.Context, self string, args []string) (err error) {
	c, report := freeze.Container{Dir: "/dev/shm", Program: self}, freeze.Report{}
	switch {
	case self != agent.Path:
		return errors.New("the agent can freeze only a runtime container")
	case len(args) == 4 && args[0] == freeze.Freeze:
		var timer time.Duration
		if timer, err = time.ParseDuration(args[2]); err == nil {
			report, err = c.Freeze(ctx, args[1], timer, args[3] == "true")
		}
	case args[0] == freeze.Thaw:
		report, err = c.Thaw(args[1])
	case args[0] == freeze.Timer:
		return c.Await(ctx, args[1])
	default:
		return errors.New("usage: agent freeze ID TIME ALL")
	}
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(report)
}
