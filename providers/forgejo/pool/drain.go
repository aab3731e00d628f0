package pool

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// configOf extracts the settings that define a runner. image is the operator's default runner image.
func configOf(s steading.RunnerPoolSpec, image string) forgejov1.RunnerConfig {
	s = *s.DeepCopy()
	c := forgejov1.RunnerConfig{
		Forgejo: s.Forgejo, Gitea: s.Gitea, Labels: s.Labels, Images: s.Images, JobNamespace: s.JobNamespace, Assignment: s.Assignment,
		StartupTimeoutSeconds: s.StartupTimeoutSeconds, JobTimeoutSeconds: s.JobTimeoutSeconds, Pod: s.Pod, VM: s.VM, Engine: s.Engine,
	}
	slices.Sort(c.Labels)
	token := &cmp.Or(c.Gitea, &c.Forgejo).TokenSecretRef
	token.Key = cmp.Or(token.Key, steading.DefaultTokenKey)
	if c.Pod != nil && c.Pod.RunnerImage == "" {
		c.Pod.RunnerImage = image
	}
	if c.Engine != nil && c.Engine.RunnerImage == "" {
		c.Engine.RunnerImage = image
	}
	return c
}

// defaultImage returns the operator's runner image for a kind of server, and the field that sets it.
func defaultImage(defaults forgejov1.ProviderConfigSpec, kind steading.ForgeKind) (image, field string) {
	if kind == steading.ForgeGitea {
		return defaults.GiteaRunnerImage, "spec.giteaRunnerImage"
	}
	return defaults.RunnerImage, "spec.runnerImage"
}

// alike reports whether two configs produce equivalent runners.
func alike(a, b forgejov1.RunnerConfig) bool {
	a, b = *a.DeepCopy(), *b.DeepCopy()
	if !reflect.DeepEqual(templateOf(&a), templateOf(&b)) {
		return false
	}
	slices.Sort(a.Labels)
	slices.Sort(b.Labels)
	return equality.Semantic.DeepEqual(a, b)
}

// templateOf removes the template from c and returns it decoded, so that JSON formatting does not affect comparisons.
func templateOf(c *forgejov1.RunnerConfig) any {
	var raw runtime.RawExtension
	switch {
	case c.Pod != nil:
		raw, c.Pod.Template = c.Pod.Template, raw
	case c.VM != nil:
		raw, c.VM.Template = c.VM.Template, raw
	}
	var decoded any
	if json.Unmarshal(raw.Raw, &decoded) != nil {
		return string(raw.Raw)
	}
	return decoded
}

// drained returns the names of the runners to drain: all runners of a suspended pool, and runners with an outdated config. Busy runners are
// left to finish. They are drained only if the pool has left their server or scope, so that their controller checks whether it can still
// query them.
func drained(s State) []string {
	snap := snapshotOf(s)
	var names []string
	for n := range s.Instances {
		i := &s.Instances[n]
		p := i.Spec.ForProvider
		if hasResult(i) || p.Drain || i.DeletionTimestamp != nil {
			continue
		}
		outdated := s.Settings.Suspend || s.Config != nil && !alike(p.Config, *s.Config)
		if outdated && !snap.busy(i) || left(i, s) {
			names = append(names, i.Name)
		}
	}
	return names
}
