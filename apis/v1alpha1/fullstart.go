package v1alpha1

// A FullStart names a container that runs its init containers at every start, which takes a few seconds.
type FullStart struct {
	// Container is the name of a service, or devops for the runtime.
	Container string `json:"container"`
	// Message explains what prevents a quick start.
	Message string `json:"message"`
}
