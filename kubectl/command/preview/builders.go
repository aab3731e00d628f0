package preview

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/build"
)

const (
	// searchedNumbers is how many pull request numbers below and above the job's own are compared with a builder's scope. The number cannot
	// be parsed from the scope, because a long name is hashed.
	searchedNumbers = 2000
	// builderDeletionTimeout bounds the wait for deleted builders, which count against the quota until they are gone.
	builderDeletionTimeout = 2 * time.Minute
)

// sweepBuilders deletes the builders of the repository's closed pull requests that have no preview. all lists the tenant's environments.
// Releases up to v0.8.0 left such builders behind, as does a pull request that was closed without a job after its first build had failed.
func (o *Options) sweepBuilders(ctx context.Context, c *client.Client, all []*steading.Environment) (err error) {
	var deleted []*steading.Environment
	for builder, number := range o.numbersOf(withoutPreview(build.OwnBuilders(ctx, c, all), all)) {
		// Query the forge, because the first job of an open pull request builds before it creates the preview.
		other := *o.Job.PullRequest
		other.Number = number
		state, failure := other.State(ctx)
		if failure != nil || !state.Closed {
			err = errors.Join(err, failure)
			continue
		}
		terminal.Sayf(o.Err, "Deleting builder %s, because %s is closed.", client.NameOf(builder), other.URL())
		if failure := c.DeleteEnvironment(ctx, builder, client.DeleteOptions{}); failure != nil {
			err = errors.Join(err, failure)
			continue
		}
		deleted = append(deleted, builder)
	}
	return errors.Join(err, awaitDeletion(ctx, c, deleted))
}

// withoutPreview returns the builders that have a scope, but none that is derived from the name of an existing environment.
func withoutPreview(builders, all []*steading.Environment) []*steading.Environment {
	return slices.DeleteFunc(builders, func(builder *steading.Environment) bool {
		return builder.Spec.Builder.Scope == "" || slices.ContainsFunc(all, func(e *steading.Environment) bool { return build.InScope(builder, e.Name) })
	})
}

// numbersOf returns the pull request's number for each builder that belongs to another pull request of the repository.
func (o *Options) numbersOf(builders []*steading.Environment) map[*steading.Environment]int {
	numbers := map[*steading.Environment]int{}
	for number := max(1, o.Job.Number-searchedNumbers); number <= o.Job.Number+searchedNumbers && len(numbers) < len(builders); number++ {
		scope := names.BuilderScope(path.Base(o.nameOf(number)))
		for _, builder := range builders {
			if number != o.Job.Number && build.InScope(builder, scope) {
				numbers[builder] = number
			}
		}
	}
	return numbers
}

func awaitDeletion(ctx context.Context, c *client.Client, builders []*steading.Environment) error {
	ctx, cancel := context.WithTimeout(ctx, builderDeletionTimeout)
	defer cancel()
	for _, builder := range builders {
		err := client.Poll(ctx, 0, func() (bool, error) {
			now, err := client.Get[steading.Environment](ctx, c, client.RefOf(builder))
			if kerrors.IsNotFound(err) {
				return true, nil
			}
			return err == nil && now.UID != builder.UID, err
		})
		if err != nil {
			return fmt.Errorf("cannot wait for the deletion of builder %s: %w. Run kubectl steading why %[1]s", client.NameOf(builder), err)
		}
	}
	return nil
}
