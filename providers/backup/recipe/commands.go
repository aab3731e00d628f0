package recipe

import (
	"context"
	"io"
)

// commands is the recipe of a store that declares its own dump and restore commands.
type commands struct{ target Target }

func (commands) Login(context.Context) error { return nil }
func (commands) Check(context.Context) error { return nil }

func (c commands) Dump(ctx context.Context, w io.Writer) error {
	return c.target.runDeclared(ctx, nil, w, c.target.Store.Dump)
}

func (c commands) Restore(ctx context.Context, r io.Reader) error {
	return c.target.runDeclared(ctx, r, nil, c.target.Store.Restore)
}

// Check runs the check that the store declares, if any.
func (t Target) Check(ctx context.Context) error {
	if len(t.Store.Check) == 0 {
		return nil
	}
	return t.runDeclared(ctx, nil, nil, t.Store.Check)
}

func (t Target) runDeclared(ctx context.Context, in io.Reader, out io.Writer, command []string) error {
	host, _ := t.address("")
	return t.with("STEADING_HOST="+host).run(ctx, in, out, command...)
}
