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
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// maxArchitectures bounds the requests to a cluster, whose nodes may say anything.
const maxArchitectures = 4

// findArchitectures asks for one Linux node after another, each of an architecture that was not seen yet.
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
		// A Context's credential need not see nodes. That is an answer, and not worth asking again at once.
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

// contextArchitectures says what images have to be built for, without blocking. Only a tenant with a registry has a place for them.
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
		err := errAsking
		if c.Problem == "" {
			found, err = p.architectures.Resolve(p.tenant, clusterclient.NameOf(p.tenant, c.Name))
		}
		for _, told := range p.home.Status.AtProvider.Architectures {
			if err != nil && told.Context == c.Name { // Neither a restart nor an outage changes the status.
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
