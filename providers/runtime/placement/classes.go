package placement

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class/clustersupport"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/admission"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// offerAge is how long the result of checking a cluster's support for a class is valid. It is short because nodes are added and removed.
const offerAge = time.Minute

// An offerQuery is a lookup of whether a cluster supports a class. The class is encoded as JSON, so that the query can be a map key.
type offerQuery struct{ cluster, class string }

func findOffer(clusters *clusterclient.Set) LookupFunc[offerQuery, v1alpha1.RuntimeClassEffects] {
	return func(ctx context.Context, _ string, q offerQuery) (v1alpha1.RuntimeClassEffects, error) {
		c := v1alpha1.Class{}
		if err := json.Unmarshal([]byte(q.class), &c); err != nil {
			return v1alpha1.RuntimeClassEffects{}, errors.Wrap(err, "cannot read the class")
		}
		cluster, err := clusters.Get(ctx, q.cluster)
		if err != nil {
			return v1alpha1.RuntimeClassEffects{}, err
		}
		return clustersupport.Find(ctx, cluster.Client, c)
	}
}

// offersFor queries the contexts for their support of the applicant's next class, without blocking. Contexts whose lookup is pending are
// omitted.
func (p *reconciliation) offersFor(a admission.Applicant) map[string]admission.Offer {
	next, _ := p.state.NextClass(a)
	if next == nil {
		return nil
	}
	class, err := json.Marshal(next)
	if err != nil {
		return nil // Not reached: a class holds only strings and numbers, which always encode.
	}
	all := map[string]admission.Offer{}
	for _, name := range p.state.ContextsToQuery(a) {
		query := offerQuery{cluster: clusterclient.NameOf(p.tenant, name), class: string(class)}
		switch effects, err := p.offers.Resolve(p.tenant, query); {
		case err == nil:
			all[name] = admission.Offer{Effects: effects}
		case !errors.Is(err, errLookupPending) && !errors.Is(err, clusterclient.ErrNotYet):
			all[name] = admission.Offer{Lacks: framework.CleanMessage(err.Error())}
		}
	}
	return all
}

// offeredClasses describes the classes that the tenant may use.
func (p *reconciliation) offeredClasses() []steading.OfferedClass {
	var all []steading.OfferedClass
	for _, c := range p.state.AllowedClasses() {
		all = append(all, steading.OfferedClass{Name: c.Name, Description: c.Description, ExtendedResources: c.ExtendedResources})
	}
	return all
}

// extendedUsage returns the usage of each extended resource that is in the tenant's quota or in use, or nil.
func (p *reconciliation) extendedUsage() *[]steading.ExtendedUsage {
	budget, used := ptr.Deref(p.state.Quota.ExtendedResources, nil), map[string]int64{}
	for name := range budget {
		used[name] = 0
	}
	for _, d := range p.decisions {
		for name, amount := range d.Granted.Extended() {
			used[name] += amount
		}
	}
	if len(used) == 0 {
		return nil
	}
	whole := func(n int64) resource.Quantity { return *resource.NewQuantity(n, resource.DecimalSI) }
	all := make([]steading.ExtendedUsage, 0, len(used))
	for _, name := range slices.Sorted(maps.Keys(used)) {
		all = append(all, steading.ExtendedUsage{Name: name, UsageOf: usageOf(whole(used[name]), whole(budget[name]))})
	}
	return &all
}
