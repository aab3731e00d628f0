package names

// Names by which people get into environments.
const (
	// Visitor names the ServiceAccount in an environment's namespace whose tokens owners get, and its RoleBinding.
	Visitor = "steading-visitor"
	// ClusterRelay is the aggregated API group by which provider-runtime relays connections to the clusters of Contexts.
	ClusterRelay = "relay.runtime.steading.dev"
	// MachineRelay is the aggregated API group by which provider-engine reaches into environments on machines.
	MachineRelay = "relay.engine.steading.dev"
	// RelayVersion is the version of both.
	RelayVersion = "v1alpha1"
)

// RelayAPIService names the APIService of a relay's group.
func RelayAPIService(group string) string { return RelayVersion + "." + group }

// RelayPath is where the API server serves a relay's group.
func RelayPath(group string) string { return "/apis/" + group + "/" + RelayVersion }

// FailedLog names the ConfigMap, in an environment's namespace, with the end of the log of a Helm release's last version that was
// rolled back. The dot keeps it apart from the names that charts derive from their release.
func FailedLog(release string) string { return release + ".failed-log" }

// FailedLogKey is the key of that log in the ConfigMap's binary data.
const FailedLogKey = "log"
