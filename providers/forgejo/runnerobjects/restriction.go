package runnerobjects

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/egresspod"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
)

// restrict subjects a complete pod to the network policy of its pool, if the pool has one. It rejects a pod that could bypass the policy,
// even if the job namespace admits that pod.
func restrict(t *corev1.PodTemplateSpec, mg *v1alpha1.RunnerInstance) error {
	p := mg.Spec.ForProvider
	r := p.Config.Restriction
	if r == nil {
		return nil
	}
	if beyond := podsecurity.BeyondBaseline(*t); beyond != "" {
		return refused(podField, "a pod with a restricted network must meet the Pod Security Standard baseline: %s", beyond)
	}
	for _, key := range networkAnnotations {
		if t.Annotations[key] != "" {
			return refused(podField+".metadata.annotations", "network policies do not apply to additional networks, and the pool's network is restricted: remove %s", key)
		}
	}
	t.Labels[names.LabelRestricted] = p.Pool.Name
	egresspod.Settings{Nameserver: r.Nameserver, Namespace: p.Config.JobNamespace, CheckImage: r.CheckImage}.AddTo(&t.Spec)
	return nil
}
