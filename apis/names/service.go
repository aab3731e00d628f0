package names

// Labels of the objects that implement spec.services.
const (
	// LabelService names the service, on its Deployment, its pods and its Services.
	LabelService = "steading.dev/service"
	// LabelVolume names the entry of spec.volumes, on its volume claim.
	LabelVolume = "steading.dev/volume"
)

// ServiceContainer runs a service's command and the agent. For a service with once set, it is an init container.
const ServiceContainer = "service"

// Other containers, volumes and annotations of the pods of an environment with services.
const (
	// LinkContainer maintains a pod's host aliases and local ports.
	LinkContainer = "link"
	// HostsVolume holds a pod's /etc/hosts.
	HostsVolume = "hosts"
	// RuntimeWaitContainer is the runtime's init container that fills its mounts, and waits for services.
	RuntimeWaitContainer = "services"
	// AnnotationNeeds on a service's Deployment lists the Deployments that have to run for it to start, separated by spaces.
	AnnotationNeeds = "steading.dev/needs"
	// AnnotationMemory on a service's pod is its memory limit, for readers that do not have the pod's spec.
	AnnotationMemory = "steading.dev/memory"
)

// The pod that receives the files of a synced volume is deployed like a service, under a name that no service can have.
const (
	SyncService   = "steading-sync"
	SyncContainer = "sync"
)

// Annotations about the starts of single containers.
const (
	// AnnotationRollbackNotBefore on an Environment keeps a failing change deployed until a time, in RFC 3339.
	AnnotationRollbackNotBefore = "steading.dev/rollback-not-before"
	// AnnotationEntrypoints on an Environment lists the services whose command is an entrypoint without arguments, separated by spaces.
	AnnotationEntrypoints = "steading.dev/entrypoints"
	// AnnotationComposeSources on an Environment records, as JSON, from which compose files kubectl steading up has read each service.
	AnnotationComposeSources = "steading.dev/compose-sources"
	// AnnotationLeaders on a Deployment lists the containers, separated by spaces, whose pod replacement also replaces this Deployment's
	// pod.
	AnnotationLeaders = "steading.dev/leaders"
	// AnnotationRenewal on a Deployment is the UID of the last pod of one of its [AnnotationLeaders] that was not created by a deployment.
	AnnotationRenewal = "steading.dev/renewal"
	// AnnotationHeld on a pod is a copy of the Environment's [AnnotationHoldOf] annotation for the pod's container.
	AnnotationHeld = "steading.dev/held"
	// AnnotationPreparation on a pod identifies the work that its init containers do in a full start. Pods of charts before 0.4.0 do not
	// have it.
	AnnotationPreparation = "steading.dev/preparation"
	// AnnotationImageFacts on a Deployment contains the known properties of its image, as JSON.
	AnnotationImageFacts = "steading.dev/image-facts"
)

// AnnotationRestartOf on an Environment gives a service, or the runtime, a new pod for each new value.
func AnnotationRestartOf(service string) string { return AnnotationRestart + "." + service }

// AnnotationHoldOf on an Environment gives a service a pod whose command waits for kubectl steading run. It is a time in RFC 3339.
func AnnotationHoldOf(service string) string { return "steading.dev/hold." + service }

// AnnotationStopOf on an Environment is "true" to keep a service stopped while the others run.
func AnnotationStopOf(service string) string { return "steading.dev/stop." + service }

// ServiceStore returns the name that a service's store has in a backup, where it is listed among the runtime's stores.
func ServiceStore(service, store string) string {
	if store == service {
		return service
	}
	return service + "-" + store
}

// ServiceWorkload is a service's Deployment.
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

// VolumeClaim is the volume claim of an entry of spec.volumes.
func VolumeClaim(tenant, volume string) string { return Release(tenant) + "-" + PodVolume(volume) }

// PodVolume returns the name that an entry of spec.volumes has in pods and backups.
func PodVolume(volume string) string { return "volume-" + volume }
