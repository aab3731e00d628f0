package framework

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpevent "github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/providerconfig"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/crdcheck"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// Every provider has these kinds in its group.
const (
	configKind        = "ProviderConfig"
	clusterConfigKind = "ClusterProviderConfig"
	usageKind         = "ProviderConfigUsage"
)

const (
	// inUse is Crossplane's finalizer for provider configs.
	inUse = "in-use.crossplane.io"
	// recount is the delay before a config's users are counted again. Each count reads all of the users.
	recount = time.Second
)

// ConfigOf returns the spec, of type S, of the provider config that obj names. An object that names none gets its group's
// ClusterProviderConfig "default". A missing config gives the zero spec and a NotFound error.
func ConfigOf[S any](ctx context.Context, c client.Client, obj client.Object) (S, error) {
	kind, key := ConfigRef(obj)
	config := create[interface {
		client.Object
		GetSpec() S
	}](c, kindOf(c, obj).GroupVersion().WithKind(kind))
	err := c.Get(ctx, key, config)
	return config.GetSpec(), errors.Wrapf(err, "cannot read %s %s", kind, key.Name)
}

// ConfigRef returns the config that obj names. A reference without a kind means a ProviderConfig, as in crossplane-runtime.
func ConfigRef(obj client.Object) (kind string, key client.ObjectKey) {
	mg, ok := obj.(resource.ModernManaged)
	if !ok || mg.GetProviderConfigReference() == nil {
		return clusterConfigKind, client.ObjectKey{Name: names.DefaultProviderConfig}
	}
	ref := mg.GetProviderConfigReference()
	if cmp.Or(ref.Kind, configKind) == configKind {
		return configKind, client.ObjectKey{Namespace: obj.GetNamespace(), Name: ref.Name}
	}
	return clusterConfigKind, client.ObjectKey{Name: ref.Name}
}

// configs is the reconciler for one kind of provider config. It counts the managed resources that use a config, and retains a deleted
// config until they are gone. Crossplane's own reconciler is not used because it relies only on ProviderConfigUsages, which the garbage
// collector deletes before the managed resources that still need the config.
type configs struct {
	kind   schema.GroupVersionKind
	client client.Client
	record xpevent.Recorder
}

func setupConfigs(mgr manager.Manager, o Options, kind schema.GroupVersionKind) error {
	c := mgr.GetClient()
	later := func(usage client.Object, q queue) {
		key := client.ObjectKey{Name: usage.GetLabels()[xpv2.LabelKeyProviderName]}
		if kind.Kind == configKind {
			key.Namespace = usage.GetNamespace()
		}
		q.AddAfter(reconcile.Request{NamespacedName: key}, recount)
	}
	usages := source.Kind(mgr.GetCache(), create[client.Object](c, kind.GroupVersion().WithKind(usageKind)), handler.Funcs{
		CreateFunc: func(_ context.Context, e event.CreateEvent, q queue) { later(e.Object, q) },
		UpdateFunc: func(_ context.Context, e event.UpdateEvent, q queue) { later(e.ObjectOld, q); later(e.ObjectNew, q) },
		DeleteFunc: func(_ context.Context, e event.DeleteEvent, q queue) { later(e.Object, q) },
	})
	return Controller[resource.ProviderConfig]{
		Name:       providerconfig.ControllerName(kind.Kind),
		Watches:    []source.Source{usages, Watch(mgr, create[client.Object](c, kind), itself)},
		Reconciler: configs{kind: kind, client: c, record: o.Record},
	}.setup(mgr, o, kind)
}

// Reconcile maintains the finalizer and the status of one config.
func (c configs) Reconcile(ctx context.Context, req reconcile.Request) (result reconcile.Result, err error) {
	defer func() { result, err = errors.SilentlyRequeueOnConflict(result, client.IgnoreNotFound(err)) }()
	config := create[resource.ProviderConfig](c.client, c.kind)
	if err := c.client.Get(ctx, req.NamespacedName, config); err != nil {
		return result, err
	}
	if meta.WasDeleted(config) {
		return c.release(ctx, config)
	}
	if err := resource.NewAPIFinalizer(c.client, inUse).AddFinalizer(ctx, config); err != nil {
		return result, err
	}
	users, err := c.countUsages(ctx, config)
	if err != nil || users == config.GetUsers() {
		return result, err
	}
	config.SetUsers(users)
	return result, c.client.Status().Update(ctx, config)
}

// countUsages counts a config's usages. It also deletes usages without an owner, which a restore leaves behind. Usages that are needed are
// recreated.
func (c configs) countUsages(ctx context.Context, config client.Object) (n int64, _ error) {
	usages, err := list[client.Object](ctx, c.client, c.kind.GroupVersion().WithKind(usageKind), client.InNamespace(config.GetNamespace()),
		client.MatchingLabels{xpv2.LabelKeyProviderName: config.GetName(), xpv2.LabelKeyProviderKind: c.kind.Kind})
	for _, u := range usages {
		if metav1.GetControllerOf(u) != nil {
			n++
		} else if err := ensure.Delete(ctx, c.client, u); err != nil {
			return 0, err
		}
	}
	return n, err
}

// release removes a deleted config's finalizer, or reports its remaining users in its status.
func (c configs) release(ctx context.Context, config resource.ProviderConfig) (reconcile.Result, error) {
	users, err := c.users(ctx, client.ObjectKeyFromObject(config))
	if err != nil {
		return reconcile.Result{}, err
	}
	if len(users) == 0 {
		return reconcile.Result{}, resource.NewAPIFinalizer(c.client, inUse).RemoveFinalizer(ctx, config)
	}
	before := config.GetCondition(providerconfig.TypeTerminating)
	now := providerconfig.Terminating().WithMessage(fmt.Sprintf(
		"the provider config is kept until the managed resources that name it are gone (%d remaining, such as %s)", len(users), slices.Min(users)))
	if !before.Equal(now) {
		config.SetUsers(int64(len(users)))
		config.SetConditions(now)
		if err := c.client.Status().Update(ctx, config); err != nil {
			return reconcile.Result{}, err
		}
	}
	if before.Status != corev1.ConditionTrue {
		c.record.Event(config, xpevent.Warning(xpevent.Reason(now.Reason), errors.New(now.Message)))
	}
	return reconcile.Result{RequeueAfter: recount}, nil
}

// users describes the managed resources that name a config, deleted ones included.
func (c configs) users(ctx context.Context, config client.ObjectKey) (users []string, _ error) {
	for _, kind := range crdcheck.KindsOf(c.client.Scheme(), c.kind.GroupVersion()) {
		if _, ok := create[client.Object](c.client, kind).(resource.ModernManaged); !ok {
			continue
		}
		objects, err := list[client.Object](ctx, c.client, kind, client.UnsafeDisableDeepCopy)
		if err != nil {
			return nil, err
		}
		for _, mg := range objects {
			if kind, key := ConfigRef(mg); kind == c.kind.Kind && key == config {
				users = append(users, ensure.Describe(mg))
			}
		}
	}
	return users, nil
}
