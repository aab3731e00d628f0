package release

import (
	"context"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/variablegroup"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// withOwnSecret returns the workspace's containers with only the references whose data goes into each container's own Secret. The runtime's
// envFrom is omitted, because its data goes into a separate Secret.
func withOwnSecret(p v1alpha1.ReleaseParameters) []steading.Container {
	all := p.Workspace.Containers()
	for i, c := range all {
		if c.IsRuntime() {
			all[i].EnvFrom = nil
		}
	}
	return all
}

// containerReferences lists the objects that the containers refer to, each once.
func containerReferences(p v1alpha1.ReleaseParameters) (all []steading.ValuesFrom) {
	for _, c := range withOwnSecret(p) {
		for _, from := range c.References() {
			if ref := (steading.ValuesFrom{Kind: from.Kind, Name: from.Name}); !slices.Contains(all, ref) {
				all = append(all, ref)
			}
		}
	}
	return all
}

// addContainers reads the containers' settings into s. It reads them for a stopped environment too, because a backup may start its
// databases. For a stopped environment it ignores problems with the settings, so that they never prevent a stop.
func (r tenantValues) addContainers(ctx context.Context, p v1alpha1.ReleaseParameters, s *settings) error {
	references := containerReferences(p)
	if len(references) == 0 {
		return nil
	}
	objects := map[steading.VariablesFrom]stackpods.Object{}
	for _, from := range references {
		data, uid, err := r.data(ctx, client.ObjectKey{Namespace: p.Claim.Namespace, Name: from.Name}, from.Kind)
		if err == nil {
			objects[steading.VariablesFrom{Kind: from.Kind, Name: from.Name}] = stackpods.Object{UID: uid, Data: data}
			s.largest.consider(from.Kind, from.Name, data)
		} else if !kerrors.IsNotFound(err) {
			return errors.Wrapf(err, "cannot read %s %s, which a container refers to", from.Kind, from.Name)
		}
	}
	if problem := s.pick(withOwnSecret(p), objects); problem != nil && p.Power != steading.PowerStopped {
		return unusable("%v", problem)
	}
	return nil
}

// pick takes each container's settings from the objects, and returns the first problem.
func (s *settings) pick(containers []steading.Container, objects map[steading.VariablesFrom]stackpods.Object) (problem error) {
	s.containers = map[string]stackpods.Settings{}
	var services []string
	var repeats variablegroup.Repeats
	size := bytesIn(s.variables) + bytesIn(s.credential)
	for _, c := range containers {
		found, err := stackpods.SettingsOf(c, objects)
		size += found.Bytes()
		repeats.Add(found.Variables)
		if size-repeats.Exempt() > steading.MostServiceBytes {
			problem = fmt.Errorf("the runtime and the services use more than %d KiB from Secrets and ConfigMaps, counting the data once for each container that uses it; %s: make them smaller",
				steading.MostServiceBytes>>10, s.largest.describe())
			break
		}
		if problem == nil {
			problem = err
		}
		switch {
		case !c.IsRuntime():
			s.containers[c.Name] = found
			services = append(services, found.Version)
		case len(c.References()) > 0:
			s.containers[c.Name] = found
			s.version = s.version.withRuntime(found.Version)
		}
	}
	s.version = s.version.withServices(digestOf(services)[:12])
	return problem
}
