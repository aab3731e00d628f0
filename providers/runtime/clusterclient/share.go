package clusterclient

// ByTenant returns a function for the Share field of framework.Managed. It groups managed resources by the tenant that owns their cluster,
// so that one tenant's slow clusters cannot occupy all workers. Resources on the platform's cluster have no such limit. The callback
// returns the name of a resource's cluster, as given by [NameOf].
func ByTenant[T any](at func(T) string) func(T) string {
	return func(mg T) string {
		if tenant, theirs := tenantOf(at(mg)); theirs {
			return tenant
		}
		return ""
	}
}
