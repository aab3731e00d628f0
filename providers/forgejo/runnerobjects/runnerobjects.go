package runnerobjects

import (
	"maps"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// Kinds of children. A child is the object that runs a runner.
var (
	Job            = batchv1.SchemeGroupVersion.WithKind("Job")
	VirtualMachine = schema.GroupVersionKind{Group: kubevirtv1.SchemeGroupVersion.Group, Version: "v1", Kind: "VirtualMachine"}
	Workload       = enginev1.GroupVersion.WithKind("Workload")
	// Instance is the kind of a running VirtualMachine. The instance has the VirtualMachine's name.
	Instance = VirtualMachine.GroupVersion().WithKind("VirtualMachineInstance")
)

// A Registration holds the credentials that a runner needs to connect to its server.
type Registration struct {
	// ID is the registration's ID on the server.
	ID int64
	// UUID identifies the runner.
	UUID string
	// Token authenticates the runner.
	Token string
}

// KindOf returns the kind of child that a config specifies.
func KindOf(c v1alpha1.RunnerConfig) schema.GroupVersionKind {
	switch {
	case c.VM != nil:
		return VirtualMachine
	case c.Engine != nil:
		return Workload
	default:
		return Job
	}
}

// Of builds the child for a runner that is registered as uuid. It returns a [RefusedError] for an unusable template.
func Of(mg *v1alpha1.RunnerInstance, uuid string) (client.Object, error) {
	switch KindOf(mg.Spec.ForProvider.Config) {
	case VirtualMachine:
		return virtualMachine(mg)
	case Workload:
		return workload(mg, uuid), nil
	default:
		return job(mg, uuid)
	}
}

// Key returns the object key of the child.
func Key(mg *v1alpha1.RunnerInstance) client.ObjectKey {
	return client.ObjectKey{Namespace: mg.Spec.ForProvider.Config.JobNamespace, Name: mg.Name}
}

// CredentialsKey returns the object key of the child's Secret.
func CredentialsKey(mg *v1alpha1.RunnerInstance) client.ObjectKey {
	return client.ObjectKey{Namespace: mg.Spec.ForProvider.Config.JobNamespace, Name: names.RunnerCredentials(mg.Name)}
}

// Labels returns the labels of all of a runner's objects in its job namespace.
func Labels(mg *v1alpha1.RunnerInstance) map[string]string {
	l := framework.Labels(mg.Spec.ForProvider.Identity)
	l[names.LabelPool], l[names.LabelRunner] = mg.Spec.ForProvider.Pool.Name, mg.Name
	return l
}

// Ours reports whether an object of the job namespace belongs to the runner.
func Ours(mg *v1alpha1.RunnerInstance, o client.Object) bool {
	return framework.Stamped(o, mg.Spec.ForProvider.Identity) && o.GetLabels()[names.LabelRunner] == mg.Name
}

func metadata(mg *v1alpha1.RunnerInstance, key client.ObjectKey) metav1.ObjectMeta {
	o := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
	framework.Stamp(o, mg.Spec.ForProvider.Identity)
	o.Labels = Labels(mg)
	return o.ObjectMeta
}

// union merges two maps into a new one. b wins on conflicts.
func union(a, b map[string]string) map[string]string {
	all := maps.Clone(a)
	if all == nil {
		all = map[string]string{}
	}
	maps.Copy(all, b)
	return all
}
