package names

// Labels of what spec.services is made of.
const (
	// LabelService names the service, on its Deployment, its pods and its Services.
	LabelService = "steading.dev/service"
	// LabelVolume names the entry of spec.volumes, on its volume claim.
	LabelVolume = "steading.dev/volume"
)

// ServiceContainer runs a service's command, and has the agent. For a service with once it is an init container.
const ServiceContainer = "service"

// ServiceWorkload is a service's Deployment.
func ServiceWorkload(tenant, service string) string { return Release(tenant) + "-service-" + service }

// ServiceSettings is the Secret with a service's variables and files.
func ServiceSettings(tenant, service string) string { return Release(tenant) + "-settings-" + service }

// ServiceHost resolves to the pod of a service, or of the runtime, from the moment that it has an address.
func ServiceHost(service string) string { return service }

// HealthyHost resolves only while the newest pod of a service, or of the runtime, is ready.
func HealthyHost(service string) string { return RuntimeContainer + "-healthy-" + service }

// VolumeClaim is the volume claim of an entry of spec.volumes.
func VolumeClaim(tenant, volume string) string { return Release(tenant) + "-" + PodVolume(volume) }

// PodVolume is what pods and backups call that volume.
func PodVolume(volume string) string { return "volume-" + volume }
