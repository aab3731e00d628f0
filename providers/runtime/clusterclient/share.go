package clusterclient

// ByTenant groups managed resources by the tenant whose cluster they are on, for kit.Managed's Share: one tenant's slow clusters
// then leave workers for the others. The platform's own cluster has no limit. At returns the name that [NameOf] gives.
func ByTenant[T any](at func(T) string) func(T) string {
	return func(mg T) string {
		if tenant, theirs := tenantOf(at(mg)); theirs {
			return tenant
		}
		return ""
	}
}
