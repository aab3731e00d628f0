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
func (p *plan) limitGrowth(v *values) {
	store, supported := &v.ObjectStore, !older(p.steading().Chart.Version, firstChartWithEnforceSize)
	if !supported {
		store.EnforceSize = nil // The chart's schema would reject the value.
		return
	}
	if !p.isNewInstallation() {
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
