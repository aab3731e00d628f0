package preview

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/forge"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/lifecycle"
	"github.com/steading-dev/steading/kubectl/project/build"
)

const (
	// maxQueried is the number of other pull requests whose state one job queries.
	maxQueried = 5
	// siblingTimeout bounds the removal of siblings, and separately the wait for their deletion.
	siblingTimeout = 2 * time.Minute
)

// A sibling is the preview of another pull request of the job's repository.
type sibling struct {
	pull *forge.PullRequest
	// claim has only a name and a namespace if nothing but a builder is left.
	claim    *steading.Environment
	builders []*steading.Environment
	// title is the title of the preview's comment.
	title string
}

// sweep removes the siblings that have expired or whose pull requests are closed, because a forge does not start a job for every closing.
// It returns the environments that it has deleted, including the builders. A failure is only a warning.
func (o *Options) sweep(ctx context.Context, c *client.Client, namespace string) (deleted []*steading.Environment) {
	ctx, cancel := context.WithTimeout(ctx, siblingTimeout)
	defer cancel()
	all, err := client.List[*steading.Environment](ctx, c, client.Ref{Resource: client.Environments, Namespace: namespace})
	discard := func(s sibling, reason string) {
		removed, failure := o.removeSibling(ctx, c, s, reason)
		err = errors.Join(err, failure)
		if removed {
			deleted = append(append(deleted, s.claim), s.builders...)
		}
	}
	unexpired := map[int][]sibling{}
	for _, s := range o.siblingsIn(ctx, c, namespace, all) {
		if s.claim.Status.Phase == steading.EnvironmentExpired {
			discard(s, "it has expired")
		} else {
			unexpired[s.pull.Number] = append(unexpired[s.pull.Number], s)
		}
	}
	for _, number := range o.possiblyClosed(ctx, slices.Collect(maps.Keys(unexpired))) {
		state, failure := o.Job.Sibling(number).State(ctx)
		if failure != nil || !state.Closed {
			err = errors.Join(err, failure)
			continue
		}
		for _, s := range unexpired[number] {
			discard(s, "its pull request was closed")
		}
	}
	o.warnOfSiblings(err)
	return deleted
}

func (o *Options) warnOfSiblings(err error) {
	if err != nil {
		terminal.Say(o.Err, "Warning: cannot clean up the previews of other pull requests: "+err.Error())
	}
}

// siblingsIn returns the caller's siblings among the tenant's environments.
func (o *Options) siblingsIn(ctx context.Context, c *client.Client, namespace string, all []*steading.Environment) (siblings []sibling) {
	builders := build.OwnBuilders(ctx, c, all)
	add := func(number int, e *steading.Environment, title string) {
		own := slices.DeleteFunc(slices.Clone(builders), func(b *steading.Environment) bool { return !build.InScope(b, e.Name) })
		siblings = append(siblings, sibling{pull: o.Job.Sibling(number), claim: e, builders: own, title: title})
	}
	for _, e := range all {
		address := e.Annotations[trace.AnnotationPullRequest]
		number, _ := strconv.Atoi(path.Base(address))
		if number == o.Job.Number || address != o.Job.URLOf(number) || e.DeletionTimestamp != nil || c.Colleague(ctx, e) != "" {
			continue
		}
		// Check the name too: a copy of a preview's claim has the same annotation, and must not be deleted with the pull request.
		if title, isPreview := o.titleOf(e.Name, number); isPreview || e.Status.Phase == steading.EnvironmentExpired {
			add(number, e, title)
		}
	}
	for _, number := range o.numbersOf(withoutPreview(builders, all)) {
		add(number, &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: path.Base(o.nameOf(number))}}, o.title())
	}
	return siblings
}

// titleOf returns the title of an environment's comment, and whether the name is that of a preview of the pull request. The preview may
// come from a workflow with another --name.
func (o *Options) titleOf(name string, number int) (string, bool) {
	if name == path.Base(o.nameOf(number)) {
		return o.title(), true
	}
	unnamed := Options{Job: o.Job}
	if name == path.Base(unnamed.nameOf(number)) {
		return unnamed.title(), true
	}
	given, found := strings.CutSuffix(name, "-pr-"+strconv.Itoa(number))
	return (&Options{Name: given}).title(), found
}

// possiblyClosed returns at most maxQueried of the pull requests that are not listed as open. The choice is random, so that successive jobs
// cover all pull requests even if the listing always fails.
func (o *Options) possiblyClosed(ctx context.Context, numbers []int) []int {
	numbers, _ = o.Job.Unlisted(ctx, numbers)                                                      // Ignore the error: the caller queries each returned pull request.
	rand.Shuffle(len(numbers), func(i, j int) { numbers[i], numbers[j] = numbers[j], numbers[i] }) //nolint:gosec // The order is not a secret.
	return numbers[:min(len(numbers), maxQueried)]
}

// removeSibling deletes a sibling without waiting until it is gone, and updates its comment. reason completes a sentence about the preview.
func (o *Options) removeSibling(ctx context.Context, c *client.Client, s sibling, reason string) (removed bool, _ error) {
	if ctx.Err() != nil {
		return false, ctx.Err()
	}
	ctx, cancel := withGracePeriod(ctx) // Once the claim is gone, no later job would update the comment.
	defer cancel()
	terminal.Sayf(o.Err, "Removing %s, because %s: %s", client.NameOf(s.claim), reason, s.pull.URL())
	switch err := remove(ctx, quietly(c), s.claim, s.builders); {
	case errors.Is(err, lifecycle.ErrReplaced):
		terminal.Sayf(o.Err, "Leaving %s to the job that has just replaced or removed it.", client.NameOf(s.claim))
		return false, nil
	case err != nil:
		return false, err
	}
	text := fmt.Sprintf("**%s** was removed, with its data, because %s.", s.title, reason)
	// The pull request may have been reopened during the removal, after its own job had found the preview in place.
	if now, err := s.pull.State(ctx); err == nil && !now.Closed {
		text += " To get a new preview, run its job again, or push a commit."
	}
	return true, s.pull.SetComment(ctx, forge.Comment{Key: commentKeyOf(s.claim.Name), Text: text, OnlyEdit: true})
}

// awaitDeletion waits until deleted environments are gone, because their storage counts against the quota until then.
func awaitDeletion(ctx context.Context, c *client.Client, deleted []*steading.Environment) error {
	ctx, cancel := context.WithTimeout(ctx, siblingTimeout)
	defer cancel()
	for _, e := range deleted {
		err := client.Poll(ctx, 0, func() (bool, error) {
			now, err := client.Get[steading.Environment](ctx, c, client.RefOf(e))
			if kerrors.IsNotFound(err) {
				return true, nil
			}
			return err == nil && now.UID != e.UID, err
		})
		if err != nil {
			return fmt.Errorf("cannot wait for the deletion of %s: %w. Run kubectl steading why %[1]s", client.NameOf(e), err)
		}
	}
	return nil
}
