package pool

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// A jobNamespace holds the labels and the class that the operator has set on a pool's job namespace. Both come from a single read in each
// reconcile. Otherwise the pool could see the permission to run privileged pods without the class that was set together with it.
type jobNamespace struct {
	labels map[string]string
	// class is nil if the namespace names none.
	class *runtimev1.GrantedClass
	// err is the reason why the labels or the class are unknown.
	err error
}

func (p *reconciliation) readNamespace(ctx context.Context) jobNamespace {
	settings := p.pool.Spec.ForProvider.Settings
	namespace := framework.Metadata(corev1.SchemeGroupVersion.WithKind("Namespace"))
	if err := p.client.Get(ctx, client.ObjectKey{Name: settings.JobNamespace}, namespace); err != nil {
		return jobNamespace{err: errors.Wrapf(err, "cannot read the job namespace %s", settings.JobNamespace)}
	}
	n := jobNamespace{labels: namespace.GetLabels()}
	switch class := n.labels[names.LabelClass]; {
	case class == "":
	case settings.Pod == nil:
		n.err = errors.Errorf("the job namespace has the class %s, which supports only pods: use spec.pod, or a namespace without a class", class)
	default:
		n.class, n.err = p.readClass(ctx, class)
	}
	return n
}

// readClass reads a class from the ClusterProviderConfig. It needs no watch, since each poll reconciles the pool.
func (p *reconciliation) readClass(ctx context.Context, class string) (*runtimev1.GrantedClass, error) {
	config := &runtimev1.ClusterProviderConfig{}
	if err := p.uncached.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, config); client.IgnoreNotFound(err) != nil {
		return nil, errors.Wrapf(err, "cannot read the job namespace's class %s", class)
	}
	for _, c := range config.Spec.Classes {
		if c.Name == class {
			return &runtimev1.GrantedClass{Name: c.Name, ClassSettings: c.ClassSettings}, nil
		}
	}
	return nil, errors.Errorf("the job namespace's class %s does not exist: ask an operator to define it, or to correct the label %s", class, names.LabelClass)
}
