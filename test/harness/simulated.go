package harness

import "github.com/steading-dev/steading/local/platform"

// Simulated returns the options of a platform with simulated pods, an edge and all providers.
func Simulated(name string) platform.Options {
	return platform.Options{
		Name: name, Edge: true,
		Providers:    []string{platform.Provider, platform.RunnersProvider, platform.EngineProvider, platform.BackupProvider},
		ProviderArgs: NoPolling(),
		ProviderEnv: []string{
			// Informers list and watch, as they do with API servers before 1.34, so that both verbs are seen to be used.
			"KUBE_FEATURE_WatchListClient=false",
			// No test measures memory, and CPU time is scarce.
			"GOGC=300",
		},
		// A lifecycle takes seconds here, which would trip Crossplane's circuit breaker for the composite.
		CrossplaneArgs: []string{"--circuit-breaker-burst=10000"},
	}
}
