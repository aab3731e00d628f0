package harness

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// fewestKinds is the minimum number of kinds that a control plane has. Checking it prevents failed list requests from being mistaken for an
// empty cluster.
const fewestKinds = 30

// CompositeUID returns the UID that labels everything created for an environment.
func (s *Suite) CompositeUID(t *testing.T, tenant, environment string) string {
	t.Helper()
	p := Get(t, s, &runtimev1.Placement{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: names.Environment(tenant, environment)}})
	return p.Labels[names.LabelComposite]
}

// WantNothingOwned expects that no object of any kind is labelled with the composite's UID, except usage events. It first waits for
// the environment's namespace if that is terminating, because a namespace without pods and volumes outlives its claim.
func WantNothingOwned(t *testing.T, cfg *rest.Config, uid string) {
	t.Helper()
	if uid == "" {
		t.Fatal("no identity to look for")
	}
	awaitTerminatingNamespaces(t, cfg, names.LabelEnvironment+","+names.LabelComposite+"="+uid)
	all := everything(t.Context(), t, cfg, metav1.ListOptions{LabelSelector: names.LabelComposite + "=" + uid})
	for _, o := range all {
		if o.kind != runtimev1.UsageEventKind {
			t.Errorf("left behind: %s", o)
		}
	}
}

// awaitTerminatingNamespaces waits until no namespace that matches the label selector is terminating.
func awaitTerminatingNamespaces(t *testing.T, cfg *rest.Config, selector string) {
	t.Helper()
	namespaces := metadata.NewForConfigOrDie(cfg).Resource(schema.GroupVersionResource{Version: "v1", Resource: "namespaces"})
	Eventually(t, "no namespace is terminating", func(ctx context.Context) error {
		all, err := namespaces.List(ctx, metav1.ListOptions{LabelSelector: selector})
		if err != nil {
			return err
		}
		for _, ns := range all.Items {
			if ns.DeletionTimestamp != nil {
				return fmt.Errorf("namespace %s still exists", ns.Name)
			}
		}
		return nil
	})
}

// ourNames are the substrings that mark an object as Steading's.
var ourNames = []string{"steading", names.ProviderRuntime, names.ProviderForgejo, names.ProviderEngine, names.ProviderBackup}

// testNode is the name prefix of a local control plane's own objects, such as those of its volume provisioner.
const testNode = "steading-local:"

// WantNothingOfOurs waits until no object contains one of Steading's names, or one of the given names, in its API group, namespace, name,
// labels or annotations. It ignores Events, which expire.
func WantNothingOfOurs(t *testing.T, cfg *rest.Config, given ...string) {
	t.Helper()
	Eventually(t, "nothing is left", func(ctx context.Context) error {
		var left []string
		for _, o := range everything(ctx, t, cfg, metav1.ListOptions{}) {
			if o.kind != "Event" && !strings.HasPrefix(o.Name, testNode) && o.mentions(slices.Concat(ourNames, given)) {
				left = append(left, o.String())
			}
		}
		if ctx.Err() != nil {
			return ctx.Err() // The list is incomplete.
		}
		if len(left) > 0 {
			return fmt.Errorf("left behind:\n%s", strings.Join(left, "\n"))
		}
		return nil
	})
}

// An object holds the metadata of an object of any kind.
type object struct {
	group, kind string
	*metav1.PartialObjectMetadata
}

func (o object) String() string {
	return strings.TrimSpace(fmt.Sprintf("%s.%s %s/%s", o.kind, o.group, o.Namespace, o.Name))
}

func (o object) mentions(words []string) bool {
	said := []string{o.group, o.Namespace, o.Name}
	for _, m := range []map[string]string{o.Labels, o.Annotations} {
		for k, v := range m {
			said = append(said, k, v)
		}
	}
	return slices.ContainsFunc(said, func(s string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(s, w) })
	})
}

// everything lists the objects of every listable kind.
func everything(ctx context.Context, t *testing.T, cfg *rest.Config, o metav1.ListOptions) (all []object) {
	t.Helper()
	cfg = rest.CopyConfig(cfg)
	cfg.QPS = -1 // Disable rate limiting, because there are many kinds.
	d, err := discovery.NewDiscoveryClientForConfig(cfg)
	if err != nil {
		t.Fatal(err)
	}
	m, err := metadata.NewForConfig(cfg)
	if err != nil {
		t.Fatal(err)
	}
	lists, err := d.ServerPreferredResources()
	if err != nil && !OnlyRelaysFailed(err) {
		t.Fatal(err)
	}
	listed := 0
	for _, l := range lists {
		gv, err := schema.ParseGroupVersion(l.GroupVersion)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range l.APIResources {
			if !slices.Contains(r.Verbs, "list") || strings.Contains(r.Name, "/") {
				continue
			}
			items, err := m.Resource(gv.WithResource(r.Name)).List(ctx, o)
			if err != nil {
				continue // Some kinds cannot be listed as metadata, despite their verbs.
			}
			listed++
			for i := range items.Items {
				all = append(all, object{gv.Group, r.Kind, &items.Items[i]})
			}
		}
	}
	if ctx.Err() == nil && listed < fewestKinds {
		t.Errorf("only %d kinds could be listed, so this shows nothing", listed)
	}
	return all
}

// WantUsage waits until a composite's usage events are exactly the given transitions, in any order. It has to wait because a
// claim's Ready can be stale for a moment: Crossplane writes status fields before conditions.
func (s *Suite) WantUsage(t *testing.T, uid string, want ...runtimev1.Transition) {
	t.Helper()
	wanted := map[runtimev1.Transition]int{}
	for _, w := range want {
		wanted[w]++
	}
	Eventually(t, "usage events", func(ctx context.Context) error {
		events := &runtimev1.UsageEventList{}
		if err := s.Admin.List(ctx, events, client.InNamespace(names.SystemNamespace)); err != nil {
			return err
		}
		have := map[runtimev1.Transition]int{}
		for _, e := range events.Items {
			if string(e.Spec.Identity.UID) == uid {
				have[e.Spec.Transition]++
			}
		}
		if !maps.Equal(have, wanted) {
			return fmt.Errorf("have %v, want %v", have, wanted)
		}
		return nil
	})
}

// ContextUID returns the UID of a Context's composite.
func (s *Suite) ContextUID(t *testing.T, tenant, context string) string {
	t.Helper()
	c := Get(t, s, &runtimev1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: names.Context(tenant, context)}})
	return c.Labels[names.LabelComposite]
}

// OnlyRelaysFailed reports whether discovery failed only for the API groups of relays. Such failures are harmless: other tests register and
// remove relays, and relays store no objects.
func OnlyRelaysFailed(err error) bool {
	failed, partial := discovery.GroupDiscoveryFailedErrorGroups(err)
	for gv := range failed {
		partial = partial && (gv.Group == names.ClusterRelay || gv.Group == names.MachineRelay)
	}
	return partial
}
