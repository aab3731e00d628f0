package up

import (
	"cmp"
	"context"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// guessesSize reports whether the flags name a part of the size, and the environment has no size for the rest.
func (o *Options) guessesSize(e *steading.Environment) bool {
	return o.Settings.NamesSize() && e.Spec.Size == nil && e.Status.Caps == nil
}

// askLargestSize returns the most that the tenant allows one environment, or nil. Admission judges the size either way.
func (o *Options) askLargestSize(ctx context.Context, e *steading.Environment) *steading.Resources {
	if o.DryRun == client.DryRunClient || o.SecretOnly || !o.guessesSize(e) {
		return nil
	}
	tenant, err := client.Get[steading.Tenant](ctx, o.Caller, client.Ref{Resource: client.Tenants, Namespace: names.SystemNamespace, Name: client.TenantOf(e)})
	if err != nil {
		return nil
	}
	quota := tenant.Spec.Quota.WithDefaults()
	if quota.PerPerson != nil && quota.PerPerson.Total != nil && o.role.isMember(ctx, e) {
		return new(quota.PerEnvironment.Min(*quota.PerPerson.Total))
	}
	return quota.PerEnvironment
}

// sizeFor completes a size of which the flags name a part: 1 CPU and 1Gi for each container, and room for the volumes.
// It stays within largest, so that nobody is refused an amount that they did not ask for.
func sizeFor(spec *steading.EnvironmentSpec, largest *steading.Resources) *steading.Resources {
	size := *steading.MustResources("0", "0", "5Gi")
	for range max(len(spec.Members()), 1) {
		size = size.Add(*steading.MustResources("1", "1Gi", "0"))
	}
	for _, v := range spec.Volumes {
		size.Storage.Add(*cmp.Or(v.Size, steading.DefaultVolumeSize).Quantity())
	}
	if largest == nil {
		return &size
	}
	return new(size.Min(*largest))
}
