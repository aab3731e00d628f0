package placement

import (
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/admission"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// maxArchitectures limits the number of architectures, and therefore of requests, in findArchitectures. The limit is needed because a
// cluster's node labels are untrusted.
const maxArchitectures = 4

// findArchitectures returns the architectures of a cluster's Linux nodes. Each request lists one node with an architecture that has not
// been seen yet.
func findArchitectures(ctx context.Context, cluster client.Reader) ([]string, error) {
	var found []string
	for range maxArchitectures {
		const architecture = corev1.LabelArchStable
		terms := []string{corev1.LabelOSStable + "=linux", architecture}
		for _, seen := range found {
			terms = append(terms, architecture+"!="+seen)
		}
		selector, err := labels.Parse(strings.Join(terms, ","))
		if err != nil {
			return nil, errors.Wrap(err, "cannot select nodes")
		}
		nodes := &corev1.NodeList{}
		// A Context's credential may not have permission to list nodes. Return no error in that case, so that the lookup is not retried
		// immediately.
		if err := cluster.List(ctx, nodes, client.MatchingLabelsSelector{Selector: selector}, client.Limit(1)); kerrors.IsForbidden(err) {
			break
		} else if err != nil {
			return nil, errors.Wrap(err, "cannot list the nodes")
		}
		if len(nodes.Items) == 0 {
			break
		}
		found = append(found, nodes.Items[0].Labels[corev1.LabelArchStable])
	}
	slices.Sort(found)
	return found, nil
}

func architecturesOn(clusters *clusterclient.Set) LookupFunc[string, []string] {
	return func(ctx context.Context, _, name string) ([]string, error) {
		cluster, err := clusters.Get(ctx, name)
		if err != nil {
			return nil, err
		}
		return findArchitectures(ctx, cluster.Client)
	}
}

// contextArchitectures returns the architectures that images must be built for on each context, without blocking. It returns nil for a
// tenant without a registry, which has nowhere to push images.
func (p *reconciliation) contextArchitectures() []steading.ContextArchitectures {
	settings := p.home.Spec.ForProvider.Settings
	if settings.Registry == nil || p.architectures == nil {
		return nil
	}
	var all []steading.ContextArchitectures
	for _, c := range p.contexts(p.config) {
		if c.Name == steading.PlatformContext && settings.PlatformCluster == steading.PlatformClusterDenied {
			continue
		}
		var found []string
		err := errLookupPending
		if c.Problem == "" {
			found, err = p.architectures.Resolve(p.tenant, clusterclient.NameOf(p.tenant, c.Name))
		}
		for _, told := range p.home.Status.AtProvider.Architectures {
			if err != nil && told.Context == c.Name { // Retain the previous value, so that neither a restart nor an outage changes the status.
				found = told.Names
			}
		}
		if len(found) > 0 {
			all = append(all, steading.ContextArchitectures{Context: c.Name, Names: found})
		}
	}
	for _, n := range p.nodes {
		if name := n.Status.AtProvider.Architecture; name != "" {
			all = append(all, steading.ContextArchitectures{Context: n.Spec.ForProvider.Context.Claim.Name, Names: []string{name}})
		}
	}
	return all
}

// architecturesOfMove returns the architectures of both clusters of a planned move, without blocking. It returns nil while a lookup is
// pending, and for other requests.
func (p *reconciliation) architecturesOfMove(a admission.Applicant) *admission.Architectures {
	if !a.PlansMove() {
		return nil
	}
	var found [2][]string
	for i, name := range []string{p.state.ContextOf(a.Request.PlanFor), a.Request.Context} {
		if !slices.ContainsFunc(p.state.Contexts, func(c admission.Context) bool { return c.Name == name }) {
			continue
		}
		var err error
		found[i], err = p.architectures.Resolve(p.tenant, clusterclient.NameOf(p.tenant, name))
		if errors.Is(err, errLookupPending) || errors.Is(err, clusterclient.ErrNotYet) {
			return nil
		}
		if err != nil {
			return &admission.Architectures{Problem: framework.CleanMessage(err.Error())}
		}
	}
	return &admission.Architectures{From: found[0], To: found[1]}
}
