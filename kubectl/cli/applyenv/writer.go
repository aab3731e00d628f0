// Package applyenv implements the behavior shared by the commands that write an Environment: dry runs, kubectl-style output, and waiting for
// the result.
package applyenv

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/cli/traceprint"
	"github.com/steading-dev/steading/kubectl/project/manifest"
)

// A Writer writes claims according to a command's flags, reports each change, and waits for the result.
type Writer struct {
	terminal.Streams
	Caller *client.Client
	// Format, if set, is the format in which to print the manifest instead of the report.
	Format string
	// DryRun is [client.DryRunClient] to only print, or [client.DryRunServer] to validate too. Any other value writes.
	DryRun string
	Wait   bool
	// Timeout limits each wait, and Limit the whole command. Zero means no limit.
	Timeout, Limit time.Duration
	// WaitTimeout, if not zero, replaces Timeout while waiting for a written change to take effect.
	WaitTimeout time.Duration
	// UntilListening ends a wait once the containers without a ready check listen, unless WaitTimeout is set.
	UntilListening bool
	// Replacement, if set, also ends such a wait once the new pods have passed their ready checks.
	Replacement *trace.Replacement
}

// ChangeTimeout returns how long to wait for a change that has been written. Zero is no limit.
func (w *Writer) ChangeTimeout() time.Duration { return cmp.Or(w.WaitTimeout, w.Timeout) }

// IsDryRun reports whether --dry-run is client or server.
func (w *Writer) IsDryRun() bool {
	return w.DryRun == client.DryRunClient || w.DryRun == client.DryRunServer
}

// Waits reports whether the command waits for the result, which is the case if --wait is set and this is not a dry run.
func (w *Writer) Waits() bool { return w.Wait && !w.IsDryRun() }

// Ref returns the reference for writing an environment. It requests a dry run if the server should only validate.
func (w *Writer) Ref(e *steading.Environment) client.Ref {
	ref := client.RefOf(e)
	ref.DryRun = w.DryRun == client.DryRunServer
	return ref
}

// Report prints the manifest, or a kubectl-style line that describes the change.
func (w *Writer) Report(e *steading.Environment, verb string) error {
	if w.Format != "" {
		return terminal.Encode(w.Out, w.Format, manifest.Of(e))
	}
	_, err := fmt.Fprintf(w.Out, "environment.%s/%s %s%s\n", steading.Group, e.Name, verb, w.DryRunSuffix())
	return err
}

// DryRunSuffix returns the text that kubectl appends to the report of a dry run, or "".
func (w *Writer) DryRunSuffix() string {
	return map[string]string{client.DryRunClient: " (dry run)", client.DryRunServer: " (server dry run)"}[w.DryRun]
}

// Await waits until a change has succeeded or failed. After a failure it shows the cause.
func (w *Writer) Await(ctx context.Context, e *steading.Environment, succeeded, failed func(*trace.Chain) bool) error {
	if !w.Waits() {
		return nil
	}
	last, err := w.Follow(ctx, time.Now(), e, w.Err, func(c *trace.Chain) bool { return succeeded(c) || failed(c) })
	if err != nil || succeeded(last) {
		return err
	}
	s := terminal.NewScreen(w.Err)
	s.Gap()
	traceprint.Why(s, last)
	if !last.VolumeLost() {
		s.Paragraph("The claim was not deleted. To correct it: kubectl edit environment " + e.Name + " -n " + e.Namespace)
	}
	return errors.Join(s.Flush(), terminal.Exit(1))
}

// Follow watches a written change until done returns true, and prints its progress with the time since began.
func (w *Writer) Follow(ctx context.Context, began time.Time, e *steading.Environment, progress io.Writer, done func(*trace.Chain) bool) (*trace.Chain, error) {
	if w.UntilListening && w.WaitTimeout == 0 {
		return traceprint.AwaitListening(ctx, began, w.Caller, e, w.ChangeTimeout(), progress, w.Replacement, done)
	}
	return traceprint.AwaitSince(ctx, began, w.Caller, e, w.ChangeTimeout(), progress, done)
}

// Submit creates a claim that belongs to the caller, subject to --dry-run.
func (w *Writer) Submit(ctx context.Context, e *steading.Environment) error {
	if w.DryRun == client.DryRunClient {
		w.Caller.NamePerson(ctx, e)
		return nil
	}
	if !w.IsDryRun() {
		w.Caller.AnnotateCreator(ctx, e)
	}
	err := w.Caller.CreateOwn(ctx, e, func() error { return w.Caller.Create(ctx, w.Ref(e), manifest.Of(e)) })
	if kerrors.IsAlreadyExists(err) {
		return fmt.Errorf("%w; to change it: kubectl edit environment %s -n %s", err, e.Name, e.Namespace)
	}
	return err
}
