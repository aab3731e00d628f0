package backups

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/duration"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/terminal"
)

const (
	// timeout outlasts a change of the provider's leader, and a restart of the API server.
	timeout = time.Minute
	// repeatAfter is the time between two lines about the same step.
	repeatAfter = 5 * time.Second
)

var (
	amounts = regexp.MustCompile(`: [0-9.]+[KMGTPE]i\b.*`)
	// errNotBegun is about an object that waits for something that the owner cannot change.
	errNotBegun = errors.New("it cannot begin")
)

// follow reads an object whenever it changes, until it has ended. Each step gets a line.
func follow[T any](ctx context.Context, c *client.Client, ref client.Ref, lines steps, progressOf func(*T) progress) (*T, error) {
	var ended *T
	read := time.Now()
	err := c.Await(ctx, ref, 0, func() (bool, error) {
		object, err := client.Get[T](ctx, c, ref)
		switch {
		case kerrors.IsNotFound(err):
			return false, fmt.Errorf("%s was deleted", ref.Name)
		case kerrors.IsForbidden(err), err != nil && time.Since(read) > timeout:
			return false, err
		case err == nil:
			p := progressOf(object)
			if err := stuck(p, time.Since(lines.began)); err != nil || p.final() {
				ended = object
				return true, err
			}
			read = time.Now()
			lines.show(p.Message)
		}
		return false, nil
	})
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return nil, client.ErrTimeout
	}
	return ended, err
}

func stuck(p progress, waited time.Duration) error {
	switch {
	case p.Phase == "" && waited > timeout:
		return fmt.Errorf("%w: provider-backup did not answer within %s; ask the platform's operator whether it runs", errNotBegun, timeout)
	case p.Phase == phasePending && p.Reason == steading.ReasonNoDestination:
		return fmt.Errorf("%w: %s", errNotBegun, p.Message)
	default:
		return nil
	}
}

type steps struct {
	out         io.Writer
	began, said time.Time
	last        string
}

// startSteps starts the clock that the lines show.
func startSteps(out io.Writer) steps { return steps{out: out, began: time.Now()} }

// show prints a new step at once, and the growing amount of a step now and then.
func (s *steps) show(message string) {
	sameStep := amounts.ReplaceAllString(message, "") == amounts.ReplaceAllString(s.last, "")
	if message == "" || message == s.last || sameStep && time.Since(s.said) < repeatAfter {
		return
	}
	s.last, s.said = message, time.Now()
	terminal.Sayf(s.out, "%5s  %s", duration.HumanDuration(time.Since(s.began)), message)
}

func sayOmissions(w io.Writer, all []Omission) {
	for _, o := range all {
		terminal.Sayf(w, "Not included: %s: %s", o.Name, o.Message)
	}
}

func sayNotes(w io.Writer, p progress) {
	for _, note := range p.Notes {
		terminal.Sayf(w, "Note: %s", note)
	}
	for _, d := range p.Differences {
		terminal.Sayf(w, "Note: %s", d.Message)
	}
}

func date(t time.Time) string { return t.Local().Format("2006-01-02 15:04 MST") }

// create tells a platform without the kind from other failures.
func create(ctx context.Context, c *client.Client, ref client.Ref, object signable) error {
	err := c.AsMember(ctx, ref.Namespace, func(who *steading.Requester) error {
		object.sign(who)
		return c.Create(ctx, ref, object)
	})
	if kerrors.IsNotFound(err) {
		return fmt.Errorf("this platform has no %s: ask its operator to install or upgrade provider-backup", ref.Resource.Resource)
	}
	return err
}

// discard deletes an object that is of no further use, also after an interrupt.
func discard(ctx context.Context, c *client.Client, ref client.Ref) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
	defer cancel()
	return c.Delete(ctx, ref)
}
