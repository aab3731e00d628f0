package install

import "testing"

const withLimits = firstWithDefaults + " --version 0.9.0"

func TestNewInstallationLimitsItsGrowth(t *testing.T) {
	k3s.want(t, withLimits+" --print values", "enforceSize: true", "minFreePercent: 20", "keepUsageEvents: 90d")
	k3s.want(t, withLimits+" --print values --object-store=false", "!enforceSize", "!minFreePercent", "keepUsageEvents: 90d")
	own := file(t, "{objectStore: {enforceSize: false, minFreePercent: 5}, settings: {runtime: {keepUsageEvents: 400d}}}")
	k3s.want(t, withLimits+" --print values -f "+own, "enforceSize: false", "minFreePercent: 5", "keepUsageEvents: 400d")

	limited := installedWithStore(t, withLimits)
	limited.want(t, withLimits+" --print values", "enforceSize: true", "minFreePercent: 20", "keepUsageEvents: 90d")
}

func TestPlatformWithEarlierDataGetsNoLimits(t *testing.T) {
	for name, tc := range map[string]struct {
		cluster answers
		flags   string
	}{
		"Upgrade":    {installedWithEarlierStore(t, withStore), ""},
		"KeptVolume": {storeVolumeIn("Released", "Retain"), ""},
		"SavedKeys":  {nil, " --backup-keys " + keysFile(t)},
	} {
		t.Run(name, func(t *testing.T) {
			k3s.with(tc.cluster).want(t, withLimits+" --print values"+tc.flags, "enabled: true", "!enforceSize", "!minFreePercent", "!keepUsageEvents")
		})
	}
}

func TestUpgradeKeepsTheUsageRetentionOfARecoveredPlatform(t *testing.T) {
	for live, want := range map[string]string{"": "!keepUsageEvents", "keepUsageEvents: 400d": "keepUsageEvents: 400d"} {
		settings := answers{"/apis/runtime.steading.dev/v1alpha1/clusterproviderconfigs": "items: [{spec: {runtimeChart: {version: 0.9.0}, " + live + "}}]"}
		installedWithStore(t, withLimits).with(settings).want(t, withLimits+" --print values", want)
	}
}
