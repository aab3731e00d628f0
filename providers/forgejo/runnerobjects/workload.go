package runnerobjects

import (
	"fmt"
	"path"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
)

// workload builds a Workload that runs the runner once, on a node of the pool's group. The binary and the credential are at the same paths
// as in a pod.
func workload(mg *v1alpha1.RunnerInstance, uuid string) *enginev1.Workload {
	c := mg.Spec.ForProvider.Config
	runner := programCopy(c)
	p := enginev1.WorkloadParameters{
		Group:     c.Engine.Group,
		Image:     c.Engine.Image,
		Command:   []string{runner},
		Args:      runnerOf(c).arguments(mg, uuid),
		Env:       variables(c),
		Files:     []enginev1.File{{Path: runner, FromImage: &enginev1.ImageFile{Image: c.Engine.RunnerImage, Path: runnerOf(c).program()}}},
		RunOnce:   true,
		Init:      ptr.To(true), // The runner does not reap orphans.
		Resources: enginev1.Resources{CPU: c.Engine.Resources.CPU, Memory: c.Engine.Resources.Memory},
	}
	for _, f := range credentialFiles(mg) {
		key := &enginev1.SecretKey{Name: CredentialsKey(mg).Name, Key: f.Key}
		p.Files = append(p.Files, enginev1.File{Path: path.Join(credentialsFolder, f.Path), SecretKeyRef: key})
	}
	if ref := c.Engine.PullSecretRef; ref != nil {
		p.PullSecrets = []string{ref.Name}
	}
	w := &enginev1.Workload{ObjectMeta: metadata(mg, Key(mg)), Spec: enginev1.WorkloadSpec{ForProvider: p}}
	w.SetGroupVersionKind(Workload)
	return w
}

// variables returns the pool's environment variables, plus those that trust the server's CA.
func variables(c v1alpha1.RunnerConfig) []enginev1.EnvVar {
	var env []corev1.EnvVar
	for _, v := range c.Engine.Env {
		env = append(env, corev1.EnvVar{Name: v.Name, Value: v.Value})
	}
	var all []enginev1.EnvVar
	for _, v := range trust(env, c.Forge()) {
		all = append(all, enginev1.EnvVar{Name: v.Name, Value: v.Value})
	}
	return all
}

// OfWorkload derives the state from a Workload.
func OfWorkload(w *enginev1.Workload) State {
	seen, s := w.Status.AtProvider, State{Phase: Ended, UID: w.UID}
	if seen.StartedAt != nil {
		s.StartTime = seen.StartedAt.Time
	}
	runs := seen.State == enginev1.WorkloadRunning || seen.State == enginev1.WorkloadSuspended
	ready, synced := w.GetCondition(xpv2.TypeReady), w.GetCondition(xpv2.TypeSynced)
	switch {
	case seen.State == enginev1.WorkloadExited:
		code := ptr.Deref(seen.ExitCode, -1)
		s.Quiet, s.ExitedZero, s.Message = true, code == 0, ready.Message
		if s.Message == "" {
			s.Message = fmt.Sprintf("the container terminated with exit code %d", code)
		}
	case w.DeletionTimestamp != nil:
		s.Quiet, s.Message = !runs, "the runner's Workload was deleted"
	case w.Spec.ForProvider.State == enginev1.WorkloadStopped:
		s.Quiet, s.Message = !runs, "the runner's Workload was stopped"
	case runs:
		s.Phase = Running
	case synced.Status == corev1.ConditionFalse:
		s.Phase, s.Message = Starting, synced.Message
	case len(w.Status.Conditions) == 0:
		s.Phase, s.Message = Starting, "provider-engine has not reconciled the runner's Workload yet"
	default:
		s.Phase, s.Message = Starting, ready.Message
	}
	return s
}
