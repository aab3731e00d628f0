package task

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// This file decides which workloads are data stores, and which of those lose nothing when they restart.

// foundWorkloads returns the workloads of an inventory that has the given stores.
func (in contents) foundWorkloads(stores []v1alpha1.FoundStore) (found []v1alpha1.FoundWorkload) {
	for _, w := range in.workloads {
		found = append(found, v1alpha1.FoundWorkload{
			Ref: w.ref(), Component: componentOf(w), Needs: in.workloads.neededBy([]string{w.ref()}), Role: in.roleOf(w, stores),
		})
	}
	return found
}

func (in contents) roleOf(w workload, stores []v1alpha1.FoundStore) v1alpha1.WorkloadRole {
	if in.declaresDown(w) {
		return v1alpha1.RoleRestartable
	}
	served := slices.DeleteFunc(slices.Clone(stores), func(s v1alpha1.FoundStore) bool { return s.Workload != w.ref() || s.Host == "" })
	// The runtime's stores are ignored, because the runtime also runs the user's other processes.
	isRuntime := !w.isService() && componentOf(w) == names.RuntimeContainer
	restartable := !isRuntime && len(served) > 0 && !slices.ContainsFunc(served, mayLoseData)
	var role v1alpha1.WorkloadRole
	if len(served) > 0 {
		role = v1alpha1.RoleServer
	}
	for _, c := range w.template.Spec.Containers {
		settings := in.settingsOf(w, c)
		switch product, server := databases.OfImage(settings.Image), settings.Server(); {
		case len(product.Images) == 0 || !server.Runs():
		case server.SurvivesRestart(func(dir string) bool { return w.persists(c, dir) }):
			restartable = true
			role = cmp.Or(role, v1alpha1.RoleServer)
		case product.InMemory:
			return v1alpha1.RoleInMemory
		default:
			role = v1alpha1.RoleServer
		}
	}
	if restartable && !w.losesVolumes() {
		return v1alpha1.RoleRestartable
	}
	return role
}

// mayLoseData reports whether the declaration of a store leaves open that its server loses data when it restarts.
func mayLoseData(s v1alpha1.FoundStore) bool {
	traits := datastores.TraitsOf(s.Kind)
	return s.Capacity == 0 || s.Kind == datastores.Command || traits.InMemory || traits.StaysUp
}

// declaresDown reports whether the user has allowed a workload to be stopped, with a store that has down: true.
func (in contents) declaresDown(w workload) bool {
	return slices.ContainsFunc(in.components, func(c component) bool {
		return c.name == componentOf(w) && slices.ContainsFunc(c.declared, func(s datastores.Store) bool {
			return s.Down && cmp.Or(s.For(c.release).Workload, w.GetName()) == w.GetName()
		})
	})
}

// settingsOf returns how a container starts. The runtime and the services are read from their definitions, because the in-pod agent wraps
// the commands in their pods.
func (in contents) settingsOf(w workload, c corev1.Container) serverconfig.Container {
	for _, defined := range in.containers {
		if componentOf(w) == names.RuntimeContainer && defined.Name == w.owner() && (c.Name == names.ServiceContainer || c.Name == names.RuntimeContainer) {
			return serverconfig.OfService(defined.Service)
		}
	}
	s := steading.Service{Image: c.Image}
	s.Command = c.Command
	s.Args = c.Args
	for _, v := range c.Env {
		variable := steading.ServiceVariable{Name: v.Name, Value: v.Value}
		if v.ValueFrom != nil { // Only the pod has the value.
			variable.From = &steading.KeyReference{}
		}
		s.Env = append(s.Env, variable)
	}
	return serverconfig.OfService(s)
}

// persists reports whether a directory of one of the workload's containers is on a PersistentVolumeClaim.
func (w workload) persists(c corev1.Container, dir string) bool {
	var innermost corev1.VolumeMount
	for _, m := range c.VolumeMounts {
		if within(dir, m.MountPath) && len(m.MountPath) > len(innermost.MountPath) {
			innermost = m
		}
	}
	return slices.ContainsFunc(w.templates, func(t corev1.PersistentVolumeClaim) bool { return t.Name == innermost.Name }) ||
		slices.ContainsFunc(w.template.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == innermost.Name && v.PersistentVolumeClaim != nil })
}
