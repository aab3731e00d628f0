package podsecurity

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/pod-security-admission/api"
	"k8s.io/pod-security-admission/policy"
)

// BeyondBaseline describes the parts of a pod that the Pod Security Standard baseline forbids, or returns "".
func BeyondBaseline(pod corev1.PodTemplateSpec) string {
	var results []policy.CheckResult
	for _, check := range policy.DefaultChecks() {
		if check.Level == api.LevelBaseline {
			results = append(results, check.Versions[len(check.Versions)-1].CheckPod(&pod.ObjectMeta, &pod.Spec))
		}
	}
	all := policy.AggregateCheckResults(results)
	return all.ForbiddenDetail()
}
