package cli

import (
	"context"
	"fmt"
	"text/tabwriter"
	"time"

	"github.com/steading-dev/steading/internal/bytesize"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// each calls visit for each bundle below a folder. It passes the error of a rejected bundle to visit, and stops at any other error.
func (c *session) each(ctx context.Context, dir string, visit func(e bundle.Entry, b *bundle.Bundle, refused error)) error {
	d, err := c.destination(ctx)
	if err != nil {
		return err
	}
	buckets, err := d.Holding(dir)
	if err != nil {
		return err
	}
	entries, err := bundle.List(ctx, buckets, dir)
	for _, e := range entries {
		b, err := bundle.Open(ctx, buckets, d.Keys, e.ID)
		if err != nil && bundle.ReasonOf(err) == "" {
			return err
		}
		visit(e, b, err)
	}
	return err
}

type listCommand struct {
	Folder string
}

func (l listCommand) run(ctx context.Context, c *session) error {
	table := tabwriter.NewWriter(c.out, 0, 0, 3, ' ', 0)
	_, _ = fmt.Fprintln(table, "BUNDLE\tSTATE\tSIZE\tTENANT UID\tEXPIRES")
	ends := c.recordedEnds(ctx)
	err := c.each(ctx, l.Folder, func(e bundle.Entry, b *bundle.Bundle, refused error) {
		if refused != nil {
			_, _ = fmt.Fprintf(table, "%s\t%s\t-\t-\t-\n", e.ID, bundle.ReasonOf(refused))
			return
		}
		_, _ = fmt.Fprintf(table, "%s\tSigned\t%s\t%s\t%s\n", e.ID, bytesize.Format(b.Size()), b.TenantUID, formatEnd(b, ends))
	})
	if err != nil {
		return err
	}
	return table.Flush()
}

// recordedEnds returns the end of each bundle that has a TenantExport. It returns nil if a kit is used, or if the platform does not answer.
func (c *session) recordedEnds(ctx context.Context) map[string]time.Time {
	platform, err := c.cluster()
	if err != nil || c.KitFile != "" {
		return nil
	}
	records, err := platform.Records(ctx)
	if err != nil {
		return nil
	}
	ends := map[string]time.Time{}
	for _, b := range records {
		if b.Sealed() {
			ends[b.Bundle] = b.End()
		}
	}
	return ends
}

// formatEnd returns when a bundle expires. The date of a bundle without a TenantExport is provisional, because its adoption adds a notice.
func formatEnd(b *bundle.Bundle, recorded map[string]time.Time) string {
	end, adopted := recorded[b.ID]
	if !adopted {
		end = b.ExpiresAt()
	}
	switch {
	case end.IsZero():
		return "-"
	case adopted:
		return end.UTC().Format(time.RFC3339)
	default:
		return end.UTC().Format(time.RFC3339) + " or later"
	}
}

type verifyCommand struct {
	Folder string
}

func (v verifyCommand) run(ctx context.Context, c *session) error {
	var good, bad int
	err := c.each(ctx, v.Folder, func(e bundle.Entry, b *bundle.Bundle, err error) {
		if err == nil {
			err = b.Verify(ctx)
		}
		switch {
		case !e.Complete:
			c.printf("%s: skipped: the bundle is still being written, or its backup was interrupted", e.ID)
		case err != nil:
			bad++
			c.printf("%s: %v", e.ID, err)
		default:
			good++
			c.printf("%s: intact", e.ID)
		}
	})
	switch {
	case err != nil:
		return err
	case bad > 0:
		return fmt.Errorf("%d of %d bundles failed", bad, good+bad)
	case good == 0:
		return fmt.Errorf("there is no complete bundle in %q", v.Folder)
	}
	return nil
}
