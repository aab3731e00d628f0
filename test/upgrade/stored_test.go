//go:build node

package upgrade

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// stored holds the state that an upgrade must not change, by kind and name.
type stored map[string]string

// closing lists the namespaces that are public only by the default of releases before v0.11.0. The upgrade redeploys their charts to close
// their ports, which must restart no container.
var closing = []string{"globex-web", "globex-hello", "globex-default", "globex-path", "globex-blog", names.EnvironmentNamespace(teamTenant, builderName)}

// settled returns the [stored] state once it has stopped changing.
func settled(t *testing.T, runner string) stored {
	t.Helper()
	return harness.Settled(t, 5*time.Second, func() map[string]string {
		s := stored{}
		s.addRecords(t)
		s.addRunner(t, runner)
		s.addDays(t)
		s.addComposeSecrets(t)
		s.addWorkloads(t, suite.Admin, "globex-web", "globex-hello", "globex-default", "globex-path", "globex-shop", "globex-blog")
		s.addWorkloads(t, suite.Admin, names.EnvironmentNamespace(teamTenant, previewName), names.EnvironmentNamespace(teamTenant, builderName))
		s.addWorkloads(t, suite.EdgeClient(t), "acme-dev", "acme-night", "acme-far")
		return s
	})
}

func list[L client.ObjectList](t *testing.T, c client.Client, l L, o ...client.ListOption) L {
	t.Helper()
	must(t, c.List(t.Context(), l, o...))
	return l
}

func (s stored) add(t *testing.T, kind string, o client.Object, facts ...any) {
	t.Helper()
	text, err := json.Marshal(append(facts, o.GetUID(), o.GetDeletionTimestamp()))
	must(t, err)
	s[fmt.Sprint(kind, " ", client.ObjectKeyFromObject(o))] = string(text)
}

func (s stored) addRecords(t *testing.T) {
	t.Helper()
	for _, e := range list(t, suite.Admin, &steading.EnvironmentList{}).Items {
		s.add(t, "Environment", &e, e.Status.Phase, e.Status.Power, e.Status.DeployedVersion, e.Status.GetCondition("Ready").Status)
	}
	for _, l := range list(t, suite.Admin, &runtimev1.LedgerList{}).Items {
		for _, e := range l.Entries {
			s.add(t, "Grant "+e.Placement, &l, e.UID, e.Grant, e.Reserved)
		}
	}
	for _, e := range list(t, suite.Admin, &runtimev1.UsageEventList{}).Items {
		if e.Spec.Identity.Environment != probe {
			s.add(t, "UsageEvent", &e, e.Spec)
		}
	}
}

// addDays adds the usage days, except for the tenants in which the probe and the pools generate usage.
func (s stored) addDays(t *testing.T) {
	t.Helper()
	for _, d := range list(t, suite.Admin, &runtimev1.UsageDayList{}).Items {
		if d.Spec.Tenant != "acme" && d.Spec.Tenant != giteaTenant {
			s.add(t, "UsageDay", &d, d.Spec)
		}
	}
}

func (s stored) addComposeSecrets(t *testing.T) {
	t.Helper()
	for _, secret := range list(t, suite.Admin, &corev1.SecretList{}, client.HasLabels{names.LabelComposeOf}).Items {
		s.add(t, "ComposeSecret", &secret, secret.Data)
	}
}

// addRunner adds the named runner. Other runners are omitted, because they are created and deleted with their jobs.
func (s stored) addRunner(t *testing.T, name string) {
	t.Helper()
	for _, i := range list(t, suite.Admin, &forgejov1.RunnerInstanceList{}, client.MatchingFields{"metadata.name": name}).Items {
		s.add(t, "RunnerInstance", &i, i.Status.AtProvider.Released)
	}
	for _, p := range list(t, suite.Admin, &corev1.PodList{}, client.MatchingLabels{"job-name": name}).Items {
		s.add(t, "RunnerPod", &p, p.Status.Phase)
	}
}

func (s stored) addWorkloads(t *testing.T, c client.Client, namespaces ...string) {
	t.Helper()
	for _, namespace := range namespaces {
		in := client.InNamespace(namespace)
		for _, p := range list(t, c, &corev1.PodList{}, in).Items {
			for _, container := range slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses) {
				s.add(t, "Container "+container.Name, &p, container.ContainerID, container.RestartCount)
			}
		}
		for _, v := range list(t, c, &corev1.PersistentVolumeClaimList{}, in).Items {
			s.add(t, "Volume", &v, v.Spec.VolumeName)
		}
		if slices.Contains(closing, namespace) {
			continue
		}
		for _, r := range list(t, c, &corev1.SecretList{}, in, client.MatchingLabels{"owner": "helm"}).Items {
			s.add(t, "Revision", &r, r.Labels["status"])
		}
	}
}

// lasting returns the state that the upgrade must not change. The upgrade from [oldest] redeploys each environment with a new chart.
func (s stored) lasting() stored {
	s = maps.Clone(s)
	maps.DeleteFunc(s, func(key, _ string) bool {
		kind, _, _ := strings.Cut(key, " ")
		return !fromPrevious() && slices.Contains([]string{"Grant", "Container", "Revision"}, kind)
	})
	return s
}

// wantKinds expects the state to contain objects of the given kinds, so that the test does not compare empty states.
func (s stored) wantKinds(t *testing.T, kinds ...string) {
	t.Helper()
	keys := slices.Sorted(maps.Keys(s))
	for _, kind := range kinds {
		if !slices.ContainsFunc(keys, func(key string) bool { return strings.HasPrefix(key, kind+" ") }) {
			t.Errorf("there is no %s among %q", kind, keys)
		}
	}
}
