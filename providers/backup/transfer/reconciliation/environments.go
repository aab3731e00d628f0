package reconciliation

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Environments returns the environments that a TenantExport or TenantRestore of all environments includes.
func (p *Platform) Environments(ctx context.Context, request client.Object) ([]steading.Environment, error) {
	namespace, claims := request.GetNamespace(), &steading.EnvironmentList{}
	if err := p.Uncached.List(ctx, claims, client.InNamespace(namespace)); err != nil {
		return nil, errors.Wrap(err, "cannot list the environments")
	}
	schedule, err := p.readSchedule(ctx, namespace)
	included := slices.DeleteFunc(claims.Items, func(c steading.Environment) bool {
		late, unknown := p.missesDeletion(ctx, request, &c, &runtimev1.Release{})
		err = errors.Join(err, unknown)
		return late || schedule.IsScratch(c.Name) || c.Spec.Builder != nil
	})
	return included, err
}

// ReadRehearsal sets Rehearsal if the environment is the scratch environment of its tenant's schedule.
func (r *Run) ReadRehearsal(ctx context.Context) (err error) {
	r.Rehearsal, err = r.IsScratch(ctx, r.Environment.Namespace, r.Environment.Name)
	return err
}

// IsScratch reports whether an environment is the scratch environment of its tenant's schedule.
func (p *Platform) IsScratch(ctx context.Context, namespace, name string) (bool, error) {
	schedule, err := p.readSchedule(ctx, namespace)
	return schedule.IsScratch(name), err
}

// readSchedule returns the observed status of the tenant's BackupSchedule, or the zero value if the tenant has none.
func (p *Platform) readSchedule(ctx context.Context, namespace string) (*v1alpha1.BackupScheduleObservation, error) {
	tenant, _ := names.TenantOf(namespace)
	schedule := &v1alpha1.BackupSchedule{}
	err := p.Client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Home(tenant)}, schedule)
	return &schedule.Status.AtProvider, errors.Wrap(client.IgnoreNotFound(err), "cannot read the BackupSchedule")
}
