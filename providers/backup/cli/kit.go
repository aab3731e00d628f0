package cli

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/steading-dev/steading/providers/backup/recovery"
)

type kitCommand struct {
	File      string
	Recipient []string
}

func (x kitCommand) run(ctx context.Context, c *session) error {
	cluster, err := c.cluster()
	if err != nil {
		return err
	}
	kit, err := recovery.Collect(ctx, cluster, recovery.AsAdministrator)
	if err != nil {
		return err
	}
	d, err := recovery.OpenDestination(ctx, kit, "")
	if err == nil {
		err = d.CheckKitRecipients(x.Recipient)
	}
	if errors.Is(err, recovery.ErrNoDestination) {
		c.printf("warning: %v", err)
	} else if err != nil {
		return err
	}
	if err := writeNew(x.File, func(w io.Writer) error { return kit.Write(w, x.Recipient) }); err != nil {
		return err
	}
	c.printf("wrote %s with %d objects", x.File, len(kit.Items))
	return nil
}

type recoverCommand struct {
	Timeout time.Duration
}

func (x recoverCommand) run(ctx context.Context, c *session) error {
	kit, err := c.renewedKit(ctx)
	if err != nil {
		return err
	}
	r := recovery.Recovery{Patience: x.Timeout, Say: func(line string) { c.printf("%s", line) }}
	if r.Client, err = c.cluster(); err != nil {
		return err
	}
	// Create nothing while the bucket is unreachable, or environments would start empty.
	r.Backups, err = recovery.Surviving(ctx, kit, r.Client, c.Endpoint)
	if err != nil && !errors.Is(err, recovery.ErrNoDestination) {
		return err
	}
	return r.Run(ctx, kit)
}
