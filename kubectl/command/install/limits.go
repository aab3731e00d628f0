package install

const (
	// storeMinFreePercent exceeds the 15% of its image file system that a kubelet needs by default. Below that, the kubelet evicts pods.
	storeMinFreePercent = 20
	keepUsageEvents     = "90d"
)

// limitGrowth gives a new installation the defaults that bound its data, unless the values already set them. Any other platform does not
// get these defaults, because they would refuse backups or delete events that it has accepted or kept so far.
func (p *plan) limitGrowth(v *values) {
	store := &v.ObjectStore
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
