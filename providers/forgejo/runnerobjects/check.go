package runnerobjects

import (
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	psa "k8s.io/pod-security-admission/api"
	"k8s.io/pod-security-admission/policy"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
)

// sampleUUID replaces a registration's UUID in checks and dry runs.
const sampleUUID = "00000000-0000-4000-8000-000000000000"

// Check validates a runner config for a job namespace with the given labels. It returns a [RefusedError] that names the invalid field. Pods
// must meet the Pod Security Standard that the labels enforce, which is baseline by default. Unless that standard is privileged, pods may
// access persistent storage only through PersistentVolumeClaims.
func Check(c v1alpha1.RunnerConfig, namespaceLabels map[string]string) error {
	sample := &v1alpha1.RunnerInstance{ObjectMeta: metav1.ObjectMeta{Name: "sample"}}
	sample.Spec.ForProvider.Config = c
	o, err := Of(sample, sampleUUID)
	if err != nil {
		return err
	}
	j, ok := o.(*batchv1.Job)
	if !ok {
		return nil
	}
	return allowed(j, namespaceLabels)
}

// allowed checks a Job's pod against the namespace's Pod Security Standard. Admission would accept the Job and reject only its pods, where
// the user does not see the error.
func allowed(j *batchv1.Job, namespaceLabels map[string]string) error {
	baseline := psa.LevelVersion{Level: psa.LevelBaseline, Version: psa.LatestVersion()}
	// Ignore the error: an invalid label selects the strictest level, as it does in admission.
	p, _ := psa.PolicyToEvaluate(namespaceLabels, psa.Policy{Enforce: baseline, Audit: baseline, Warn: baseline})
	e, err := policy.NewEvaluator(policy.DefaultChecks(), nil)
	if err != nil {
		return errors.Wrap(err, "cannot evaluate Pod Security Standards")
	}
	t := j.Spec.Template
	docker := slices.ContainsFunc(t.Spec.InitContainers, func(c corev1.Container) bool { return c.Name == dockerName })
	if docker && p.Enforce.Level != psa.LevelPrivileged {
		return refused("spec.pod.docker", "the Docker daemon is privileged, but the job namespace enforces Pod Security %s: ask an operator for a job namespace with the label %s: privileged",
			p.Enforce.Level, psa.EnforceLevelLabel)
	}
	r := policy.AggregateCheckResults(e.EvaluatePod(p.Enforce, &t.ObjectMeta, &t.Spec))
	if !r.Allowed {
		return refused(podField, "the job namespace enforces Pod Security %s, which the pod does not meet: %s", p.Enforce.Level, strings.TrimSpace(r.ForbiddenDetail()))
	}
	if v := podsecurity.NonClaimVolumes(t.Spec.Volumes); v != "" && p.Enforce.Level != psa.LevelPrivileged {
		return refused(podField+".spec.volumes", "%s, which is allowed only if the job namespace's Pod Security level is privileged: use a PersistentVolumeClaim", v)
	}
	return nil
}
