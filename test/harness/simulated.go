package harness

import "github.com/steading-dev/steading/local/platform"

// Simulated returns the options of a platform with simulated pods, an edge cluster and all providers.
func Simulated(name string) platform.Options {
	return platform.Options{
		Name: name, Edge: true,
		Providers:    []string{platform.Provider, platform.RunnersProvider, platform.EngineProvider, platform.BackupProvider},
		ProviderArgs: NoPolling(),
		ProviderEnv: []string{
			// Make informers list and then watch, as they do with API servers before 1.34, so that the audit log shows both verbs as used.
			"KUBE_FEATURE_WatchListClient=false",
			// Collect garbage less often: no test measures memory, and CPU time is scarce.
			"GOGC=300",
		},
		// A lifecycle takes seconds here, which would trip Crossplane's circuit breaker for the composite.
		CrossplaneArgs: []string{"--circuit-breaker-burst=10000"},
	}
}
