package install

const (
	// firstChartWithEnforceSize is the lowest version of Steading's chart that accepts the value objectStore.enforceSize.
	firstChartWithEnforceSize = "0.9.0-0"
	// storeMinFreePercent exceeds the 15% of its image file system that a kubelet needs by default. Below that, the kubelet evicts pods.
	storeMinFreePercent = 20
	keepUsageEvents     = "90d"
)

// limitGrowth gives a new installation the defaults that bound its data, unless the values already set them. Any other platform does not
// get these defaults, because they would refuse backups or delete events that it has accepted or kept so far.
func (o *Install) limitGrowth(v *values, at *cluster, version string) {
	store, supported := &v.ObjectStore, !older(version, firstChartWithEnforceSize)
	if !supported {
		store.EnforceSize = nil // The chart's schema would reject the value.
		return
	}
	continues := at.steading.Exists() || at.hasPlatform() || at.storeVolume() != nil || o.Backups.KeysFile != ""
	if continues {
		return
	}
	if v.Settings.Runtime.KeepUsageEvents == "" {
		v.Settings.Runtime.KeepUsageEvents = keepUsageEvents
	}
	if store.on() && store.EnforceSize == nil {
		store.EnforceSize = new(true)
	}
	if store.on() && store.MinFreePercent == 0 {
		store.MinFreePercent = storeMinFreePercent
	}
}
