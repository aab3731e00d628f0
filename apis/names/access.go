package names

// Names of the resources through which users access environments.
const (
	// Visitor names a ServiceAccount in an environment's namespace, and its RoleBinding. Owners receive tokens of this ServiceAccount to
	// access the environment.
	Visitor = "steading-visitor"
	// ClusterRelay is the aggregated API group by which provider-runtime relays connections to the clusters of Contexts.
	ClusterRelay = "relay.runtime.steading.dev"
	// MachineRelay is the aggregated API group through which provider-engine gives access to environments on machines.
	MachineRelay = "relay.engine.steading.dev"
	// RelayVersion is the API version of both relay groups.
	RelayVersion = "v1alpha1"
)

// RelayAPIService names the APIService of a relay's group.
func RelayAPIService(group string) string { return RelayVersion + "." + group }

// RelayPath returns the path at which the API server serves a relay's group.
func RelayPath(group string) string { return "/apis/" + group + "/" + RelayVersion }

// FailedLog names the ConfigMap, in an environment's namespace, that contains the tail of the log of a Helm release's last rolled-back
// version. The dot prevents collisions with the names that charts derive from their release.
func FailedLog(release string) string { return release + ".failed-log" }

// FailedLogKey is the key of that log in the ConfigMap's binary data.
const FailedLogKey = "log"
