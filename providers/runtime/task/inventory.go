package task

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/precedence"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
	"github.com/steading-dev/steading/providers/runtime/volumetracking"
)

// maxStores is the maximum number of volumes and data stores in an inventory. It limits the size of the status of Tasks and exports.
const maxStores = 64

// contents holds the objects of an environment's namespace from which the inventory is built.
type contents struct {
	tenant      string
	environment string
	components  []component
	workloads   workloads
	// containers are the definitions of the runtime and the services.
	containers []steading.Container
	services   []corev1.Service
	claims     []corev1.PersistentVolumeClaim
	cronJobs   []batchv1.CronJob
	// lost lists the names of the PersistentVolumeClaims whose data is gone. A new PersistentVolumeClaim may have the same name.
	lost []string
	// restores is true if the inventory is for a restore.
	restores bool
}

// takeInventory lists the environment's volumes and data stores once no deployment is in progress.
func (e *external) takeInventory(ctx context.Context, all workloads) (string, error) {
	if e.seen.Inventory != nil {
		return "", nil
	}
	releases, err := e.releases(ctx)
	if err != nil {
		return "", err
	}
	if waiting, err := e.awaitDeployment(ctx, releases, all); waiting != "" || err != nil {
		return waiting, err
	}
	in := contents{tenant: e.want.Identity.Tenant, environment: e.want.Identity.Environment, restores: len(e.want.Expected) > 0}
	for _, r := range releases {
		if r.Spec.ForProvider.Component == nil {
			in.containers = r.Spec.ForProvider.Workspace.Containers()
		}
		if r.Spec.ForProvider.Component != nil {
			c, err := e.component(ctx, r.Spec.ForProvider)
			if err != nil {
				return "", err
			}
			in.components = append(in.components, c)
		} else if c := e.declaredFor(names.RuntimeContainer, r.Spec.ForProvider.ReleaseName); len(c.declared) > 0 {
			in.components = append(in.components, c) // These are the data stores of the runtime's services.
		}
	}
	if err := e.read(ctx, &in); err != nil {
		return "", err
	}
	waiting := e.noteLosses(releases, &in)
	if waiting != "" || e.seen.Ended != nil {
		return waiting, nil
	}
	found := in.inventory()
	found.UnfinishedRestore = volumetracking.UnfinishedRestore(in.tenant, in.claims)
	// The workloads of an unfinished refresh have no replicas to return to. Only a start that follows a stop brings them back.
	if found.UnfinishedRestore.KeepsStopped() && powerOf(releases) != steading.PowerStopped {
		return "waiting for the environment to stop", nil
	}
	if n := len(found.Stores) + len(found.NotIncluded); n > maxStores {
		e.end(v1alpha1.ReasonCannotRun, fmt.Sprintf("the environment has %d volumes and stores; the limit is %d", n, maxStores))
		return "", nil
	}
	if waiting, err := e.markBroken(ctx, in.workloads, found.Stores); waiting != "" || err != nil {
		return waiting, err
	}
	url, final, err := e.environmentURL(ctx)
	if err != nil || !final {
		return "waiting for the environment's URL, which is passed to its hooks", err
	}
	found.URL = url
	found.Running, err = e.runningParameters(ctx, releases)
	if err != nil {
		return "", err
	}
	found.Workloads = in.foundWorkloads(found.Stores)
	found.Hooks = findHooks(e.want.DeclaredHooks, in.workloads)
	if err := e.saveSecrets(ctx, &found); err != nil {
		return "", err
	}
	for _, c := range in.claims {
		if c.Name == names.HomeClaim(in.tenant) {
			found.HomeCreated, e.seen.RestoredFrom = &c.CreationTimestamp, fmt.Sprintf("%.500s", c.Annotations[names.AnnotationRestoredFrom])
		}
	}
	if len(in.lost) > 0 { // Clear RestoredFrom, so that the same backup is recorded again, on the replacement volumes.
		e.seen.RestoredFrom = ""
	}
	found.Power = powerOf(releases)
	e.seen.Inventory = &found
	e.seen.Precedence.Revisions = precedence.Revisions(releases)
	return "", nil
}

// powerOf returns the power state of the runtime's Release.
func powerOf(releases []v1alpha1.Release) steading.Power {
	for _, r := range releases {
		if r.Spec.ForProvider.Component == nil {
			return r.Spec.ForProvider.Power
		}
	}
	return ""
}

// read fills the given contents with the namespace's objects. It also creates the missing PersistentVolumeClaims that a restore needs.
func (e *external) read(ctx context.Context, in *contents) (err error) {
	if in.workloads, err = e.workloads(ctx); err != nil {
		return err
	}
	services, claims := &corev1.ServiceList{}, &corev1.PersistentVolumeClaimList{}
	cronJobs := &batchv1.CronJobList{}
	if err := e.list(ctx, services, claims, cronJobs); err != nil {
		return err
	}
	in.cronJobs = cronJobs.Items
	in.services, in.claims = slices.DeleteFunc(services.Items, func(s corev1.Service) bool { return gateconfig.IsBackend(s.Name) }), claims.Items
	for _, claim := range in.unclaimed(e.want.Expected) {
		if err := e.deployer.Create(ctx, &claim); err != nil {
			return errors.Wrapf(err, "cannot create PersistentVolumeClaim %s", claim.Name)
		}
		in.claims = append(in.claims, claim)
	}
	return e.createRetained(ctx, in)
}

// unclaimed returns the PersistentVolumeClaims that do not exist yet, that StatefulSets would create when they start, and for which the
// backup has data.
func (in contents) unclaimed(expected []v1alpha1.StoreReference) (missing []corev1.PersistentVolumeClaim) {
	for _, w := range in.workloads {
		for _, claim := range w.templates {
			template := claim
			for _, want := range expected {
				ordinal := "0"
				if want.Kind == datastores.Volume {
					ordinal = want.Name[strings.LastIndex(want.Name, "-")+1:]
				}
				claim.Name, claim.Labels = w.claimOf(template, ordinal), labels.Merge(template.Labels, w.template.Labels)
				fits := want.Component == componentOf(w) && (want.Kind != datastores.Volume || want.Name == in.volumeName(want.Component, claim.Name))
				if fits && !slices.ContainsFunc(slices.Concat(in.claims, missing), func(c corev1.PersistentVolumeClaim) bool { return c.Name == claim.Name }) {
					missing = append(missing, *claim.DeepCopy())
				}
			}
		}
	}
	return missing
}

// inventory lists all volumes, followed by the declared data stores. If a store's declaration is invalid, its volumes are not marked as
// covered by a dump, so they are copied instead.
func (in contents) inventory() (found v1alpha1.Inventory) {
	omit := func(name, reason, message string) {
		found.NotIncluded = append(found.NotIncluded, v1alpha1.Omission{Name: name, Reason: reason, Message: framework.CleanMessage(message)})
	}
	for _, c := range in.claims {
		switch {
		case meta.WasDeleted(&c) && !slices.ContainsFunc(in.workloads, func(w workload) bool { return w.volumeOf(c.Name) != "" }):
		case c.Name == names.DockerClaim(in.tenant):
			omit("volume "+c.Name, "DockerVolume", "docker's images, containers and volumes are not backed up")
		case ptr.Deref(c.Spec.VolumeMode, "") == corev1.PersistentVolumeBlock:
			omit("volume "+c.Name, "BlockVolume", "a block device has no files to copy; declare a store for it")
		case ptr.Deref(metav1.GetControllerOf(&c), metav1.OwnerReference{}).Kind == "Pod":
			omit("volume "+c.Name, "EphemeralVolume", "the volume is deleted with its pod")
		default:
			found.Stores = append(found.Stores, in.volume(c, found.Stores))
		}
	}
	const instead = "; the component's volumes are copied instead"
	for _, c := range in.components {
		if c.unreadable != nil {
			omit("stores of "+c.name, "StoreInvalid", c.unreadable.Error()+instead)
		}
		for _, s := range c.declared {
			if err := in.declare(&found, c.name, s.For(c.release).In(in.tenant, in.environment)); err != nil {
				omit("store "+c.name+"/"+s.Name, "StoreInvalid", err.Error()+instead)
			}
		}
		for i := range found.Stores {
			if s := &found.Stores[i]; s.Component == c.name {
				s.Chart, s.ChartVersion = c.chart, c.version
			}
		}
	}
	in.omitMissing(&found)
	if in.restores {
		found.ImageVolumes = in.imageVolumes()
	}
	return found
}

// imageVolumes returns the VOLUMEs of the services' images that are stored on the home volume.
func (in contents) imageVolumes() (all []v1alpha1.ImageVolume) {
	for _, w := range in.workloads.where(workload.isService) {
		c, _ := w.container(names.ServiceContainer) // A one-off service has this container among its init containers, and is skipped.
		for _, m := range c.VolumeMounts {
			onHome := m.Name == w.volumeOf(names.HomeClaim(in.tenant)) && path.IsAbs(m.MountPath)
			if onHome && m.MountPath != service.OnceFolder && m.SubPath == service.KeptFolder(w.service(), m.MountPath) {
				all = append(all, v1alpha1.ImageVolume{Service: w.service(), Workload: w.ref(), Path: m.MountPath})
			}
		}
	}
	return all
}

func (in contents) volume(c corev1.PersistentVolumeClaim, others []v1alpha1.FoundStore) v1alpha1.FoundStore {
	of := componentOf(&c)
	users := in.workloads.where(func(w workload) bool { return w.volumeOf(c.Name) != "" })
	if len(users) > 0 && c.Labels[names.LabelEnvironment] == "" {
		of = componentOf(users[0])
	}
	ref := v1alpha1.StoreReference{Component: of, Name: in.volumeName(of, c.Name), Kind: datastores.Volume}
	for find(others, ref) != nil {
		ref.Name += "-2"
	}
	found := v1alpha1.FoundStore{
		StoreReference: ref, Declaration: steading.Store{Name: datastores.Volume, Recipe: datastores.Volume},
		VolumeClaim: c.Name, Shared: in.shared(c, users), Capacity: max(c.Spec.Resources.Requests.Storage().Value(), c.Status.Capacity.Storage().Value()),
		SinglePod: slices.Contains(c.Spec.AccessModes, corev1.ReadWriteOncePod),
	}
	if len(users) == 0 {
		found.Retained = describeRetained(c)
	}
	for _, w := range users {
		found.Users = append(found.Users, w.ref())
		found.BoundToNamespace = found.BoundToNamespace || of != names.RuntimeContainer && w.boundToNamespace()
	}
	return found
}

// volumeName strips the release's name from the name of a PersistentVolumeClaim, so that the result is the same for every tenant:
// acme-devops-home becomes home.
func (in contents) volumeName(component, claim string) string {
	short := strings.Replace("-"+claim+"-", "-"+names.ComponentRelease(in.tenant, component)+"-", "-", 1)
	return cmp.Or(strings.Trim(short, "-"), component)
}

// declare adds a data store to the inventory, and marks the volumes that the store's dump covers. A store with the recipe "volume" has no
// dump, and only adds its options and its check to those volumes.
func (in contents) declare(found *v1alpha1.Inventory, component string, s datastores.Store) error {
	if err := s.Validate(); err != nil {
		return err
	}
	ref := v1alpha1.StoreReference{Component: component, Name: s.Name, Kind: s.Kind()}
	if s.Recipe == datastores.Volume {
		ref.Kind = datastores.Check
	}
	if find(found.Stores, ref) != nil {
		return errors.New("the store is declared twice")
	}
	fit := in.workloads.where(func(w workload) bool {
		return componentOf(w) == component && cmp.Or(s.Workload, w.GetName()) == w.GetName()
	})
	if len(fit) != 1 {
		return errors.Errorf("%d workloads match the store: specify one Deployment or StatefulSet in the store's workload field", len(fit))
	}
	w := fit[0]
	container, err := w.container(s.Container)
	if err != nil {
		return err
	}
	declared := v1alpha1.FoundStore{StoreReference: ref, Declaration: steading.Store(s), Workload: w.ref(), Image: container.Image}
	if s.External() { // An external store needs no server, and covers no volume.
		declared.Capacity = s.Room()
		found.Stores = append(found.Stores, declared)
		return nil
	}
	if claim := w.deletingOf(in.claims); claim != "" && s.Mounts() {
		return errors.Errorf("the store's commands cannot mount volume %s, which is being deleted", claim)
	}
	if !s.Mounts() {
		if declared.Host = in.hostOf(w, container, s); declared.Host == "" {
			return errors.Errorf("no Service selects the pods of %s", w.ref())
		}
		if s.Service == "" {
			declared.Replicas = in.replicaHosts(w)
		}
	}
	if s.Recipe == datastores.Volume {
		declareVolumes(found, declared, w)
		return nil
	}
	in.declareDump(found, declared, server{workload: w, container: container, store: s})
	return nil
}

// declareVolumes applies a store with the recipe "volume".
func declareVolumes(found *v1alpha1.Inventory, declared v1alpha1.FoundStore, w workload) {
	for _, v := range selectedVolumes(found, declared, w) {
		v.Declaration.Options = declared.Declaration.Options
	}
	if len(declared.Declaration.Check) > 0 {
		found.Stores = append(found.Stores, declared)
	}
}

func find(all []v1alpha1.FoundStore, ref v1alpha1.StoreReference) *v1alpha1.FoundStore {
	if i := slices.IndexFunc(all, func(s v1alpha1.FoundStore) bool { return s.StoreReference == ref }); i >= 0 {
		return &all[i]
	}
	return nil
}
