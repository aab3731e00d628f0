package names

const (
	// ProviderEngine is the provider of machines without Kubernetes.
	ProviderEngine = "provider-engine"
	// LabelWorkload on a container and its network has the name of their Workload.
	LabelWorkload = "steading.dev/workload"
	// LabelWorkloadNamespace contains the namespace of the Workload that [LabelWorkload] names.
	LabelWorkloadNamespace = "steading.dev/workload-namespace"
	// LabelWorkloadUID contains the UID of the Workload that [LabelWorkload] names.
	LabelWorkloadUID = "steading.dev/workload-uid"
	// LabelRevision on a container identifies the settings that it was created with.
	LabelRevision = "steading.dev/revision"
	// LabelStandsFor on an empty docker volume names the anonymous volume that is mounted in its place.
	LabelStandsFor = "steading.dev/stands-for"
)

// Container names the container of a Workload. Kubernetes names contain no underscore, so the container names of two Workloads never
// collide.
func Container(namespace, workload string) string { return namespace + "_" + workload }

// ContainerNetwork names the network of a Workload's container, by the Workload's UID.
func ContainerNetwork(uid string) string { return "steading-" + uid }

// ContainerVolume names a volume of a Workload, by the Workload's UID.
func ContainerVolume(uid, volume string) string { return "steading-" + uid + "-" + volume }
