package names

// Labels of the objects that implement spec.services.
const (
	// LabelService names the service, on its Deployment, its pods and its Services.
	LabelService = "steading.dev/service"
	// LabelVolume names the entry of spec.volumes, on its volume claim.
	LabelVolume = "steading.dev/volume"
)

// ServiceContainer is the container that runs a service's command and Steading's agent. For a one-off service (once: true), it is an init
// container.
const ServiceContainer = "service"

// Other containers, volumes and annotations of the pods of an environment with services.
const (
	// LinkContainer maintains a pod's host aliases and local ports.
	LinkContainer = "link"
	// HostsVolume holds a pod's /etc/hosts.
	HostsVolume = "hosts"
	// RuntimeWaitContainer is the runtime's init container that populates the runtime's mounts, and waits for the services.
	RuntimeWaitContainer = "services"
	// AnnotationNeeds on a service's Deployment lists the Deployments that must be running before the service can start, separated by
	// spaces.
	AnnotationNeeds = "steading.dev/needs"
	// AnnotationMemory on a service's pod is its memory limit, for readers that do not have the pod's spec.
	AnnotationMemory = "steading.dev/memory"
)

// Names of the pod and the container that receive the files of a synced volume. The pod is deployed like a service, under a name that no
// entry of spec.services can have.
const (
	SyncService   = "steading-sync"
	SyncContainer = "sync"
)

// Annotations about the starts of single containers.
const (
	// AnnotationRollbackNotBefore on an Environment keeps a failing change deployed until a time, in RFC 3339.
	AnnotationRollbackNotBefore = "steading.dev/rollback-not-before"
	// AnnotationStopTimeout on an Environment replaces the containers' stop timeouts for the stop that is requested together with it. The
	// value is a number of seconds, a space, and a text that differs for each request.
	AnnotationStopTimeout = "steading.dev/stop-timeout"
	// AnnotationEntrypoints on an Environment lists the services whose command is an entrypoint without arguments, separated by spaces.
	AnnotationEntrypoints = "steading.dev/entrypoints"
	// AnnotationComposeSources on an Environment records, as JSON, from which compose files kubectl steading up has read each service.
	AnnotationComposeSources = "steading.dev/compose-sources"
	// AnnotationComposeVolumes on an Environment records, as JSON, which name each volume of the compose file had when it was first used.
	AnnotationComposeVolumes = "steading.dev/compose-volumes"
	// AnnotationLeaders on a Deployment lists container names, separated by spaces. When the pod of one of these containers is replaced,
	// this Deployment's pod is replaced too.
	AnnotationLeaders = "steading.dev/leaders"
	// AnnotationRenewal on a Deployment is the UID of the most recent pod of one of its [AnnotationLeaders], excluding pods that were
	// created by deploying a change.
	AnnotationRenewal = "steading.dev/renewal"
	// AnnotationHeld on a pod is a copy of the Environment's [AnnotationHoldOf] annotation for the pod's container.
	AnnotationHeld = "steading.dev/held"
	// AnnotationPreparation on a pod identifies the work that its init containers do when they are not skipped.
	AnnotationPreparation = "steading.dev/preparation"
	// AnnotationImageFacts on a Deployment contains the known properties of its image, as JSON.
	AnnotationImageFacts = "steading.dev/image-facts"
)

// AnnotationRestartOf returns the key of the Environment annotation that restarts a service or the runtime. Each new value replaces the
// pod.
func AnnotationRestartOf(service string) string { return AnnotationRestart + "." + service }

// AnnotationHoldOf returns the key of the Environment annotation that makes a service's pod wait for kubectl steading run before it runs
// its command. The value is a time in RFC 3339 format.
func AnnotationHoldOf(service string) string { return "steading.dev/hold." + service }

// AnnotationStopOf returns the key of the Environment annotation that, set to "true", keeps one service stopped while the other services
// run.
func AnnotationStopOf(service string) string { return "steading.dev/stop." + service }

// ServiceStore returns the name that a service's store (a volume or database) has in a backup, where it is listed among the runtime's
// stores.
func ServiceStore(service, store string) string {
	if store == service {
		return service
	}
	return service + "-" + store
}

// ServiceWorkload returns the name of a service's Deployment.
func ServiceWorkload(tenant, service string) string { return Release(tenant) + "-service-" + service }

// ServiceSettings is the Secret with a service's variables and files.
func ServiceSettings(tenant, service string) string { return Release(tenant) + "-settings-" + service }

// RuntimeVariables is the Secret with the variables of the runtime's envFrom.
func RuntimeVariables(tenant string) string { return Release(tenant) + "-variables" }

// GitCredential is the Secret with the credential of the runtime's repository.
func GitCredential(tenant string) string { return Release(tenant) + "-git" }

// ServiceHost returns a hostname that resolves to the pod of a service, or of the runtime, as soon as the pod has an IP address.
func ServiceHost(service string) string { return service }

// HealthyHost returns a hostname that resolves only while the newest pod of a service, or of the runtime, is ready.
func HealthyHost(service string) string { return RuntimeContainer + "-healthy-" + service }

// StartedHost returns a hostname that resolves only to the newest pod of a service, as soon as that pod has an IP address.
func StartedHost(service string) string { return RuntimeContainer + "-started-" + service }

// VolumeClaim returns the name of the PersistentVolumeClaim of an entry of spec.volumes.
func VolumeClaim(tenant, volume string) string { return Release(tenant) + "-" + PodVolume(volume) }

// PodVolume returns the name that an entry of spec.volumes has in pods and backups.
func PodVolume(volume string) string { return "volume-" + volume }
