package install

// inheritAnnotations gives each route that this run creates all annotations of the environments' routes, unless the values decide
// otherwise. An existing route does not get them, because an IP allowlist could lock out CI and Contexts.
func (p *plan) inheritAnnotations(v *values) {
	if v.Login.URL != "" && !p.hadRoute.login && v.Login.InheritAnnotations == nil {
		v.Login.InheritAnnotations = new(true)
	}
	if v.ObjectStore.hasRoute() && !p.hadRoute.store && v.ObjectStore.InheritAnnotations == nil {
		v.ObjectStore.InheritAnnotations = new(true)
	}
}

// routes records which of the platform's own routes exist.
type routes struct {
	login, store bool
	// servedBy names the Gateway or IngressClass of the environments' routes. It is empty if there are none.
	servedBy string
}

// earlierRoutes returns the routes of the installed platform, or of the platform whose values uninstall has saved.
func (p *plan) earlierRoutes() (routes, error) {
	earlier := p.steading().Last.Values
	if !p.at.steading.Exists() && !p.needsDefaults {
		earlier = p.steading().Values
	}
	_, v, err := edit(earlier, func(*values) error { return nil })
	if err != nil {
		return routes{}, err
	}
	return routes{login: v.Login.URL != "", store: v.ObjectStore.hasRoute(), servedBy: servedBy(v.Settings.Runtime.PlatformCluster.Exposure)}, nil
}

func (s storeValues) hasRoute() bool { return s.on() && s.URL != "" }
