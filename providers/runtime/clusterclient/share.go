package clusterclient

// ByTenant returns a function for the Share field of framework.Managed. It groups managed resources by the tenant that owns their cluster, so
// that one tenant's slow clusters cannot occupy all workers. The platform's cluster has no limit. The function at returns the cluster's
// name from [NameOf].
func ByTenant[T any](at func(T) string) func(T) string {
	return func(mg T) string {
		if tenant, theirs := tenantOf(at(mg)); theirs {
			return tenant
		}
		return ""
	}
}
