package up

import (
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// A correction is a service setting that this version of the plugin derives from a compose file, but that an earlier release did not.
type correction struct {
	// without is a format string that describes the behavior of services without the setting. Its %s is for their names.
	without string
	// remove takes the setting out of a service, without modifying anything that the service points to.
	remove func(*steading.Service)
}

var (
	limitedRetries = correction{"after a failure, %s is retried without limit", func(s *steading.Service) { s.Retries = nil }}
	unsetVariables = correction{"in %s, a variable without a value keeps the image's value", func(s *steading.Service) { s.UnsetEnv = nil }}
	preStopHooks   = correction{"pre_stop of %s does not run", func(s *steading.Service) {
		s.PreStop = nil
		s.Env = slices.DeleteFunc(slices.Clone(s.Env), compose.IsPreStopVariable)
	}}
	exitWithPorts = correction{"%s is restarted after it has exited with 0", func(s *steading.Service) {
		if len(s.Ports) > 0 {
			s.Restart = ""
		}
	}}

	checkTimeouts = correction{"the health check of %s times out after ten seconds", func(s *steading.Service) {
		if s.Ready != nil {
			s.Ready = s.Ready.DeepCopy()
			s.Ready.TimeoutSeconds = 0
		}
	}}
	ulimits        = correction{"ulimits of %s has no effect", func(s *steading.Service) { s.Ulimits = nil }}
	dockerResolver = correction{"%s has no DNS server at 127.0.0.11", func(s *steading.Service) { s.DockerResolver = false }}

	// correctionsOf06 were added in v0.6.0, and correctionsOf07 in v0.7.0.
	correctionsOf06 = corrections{limitedRetries, unsetVariables, preStopHooks, exitWithPorts}
	correctionsOf07 = corrections{checkTimeouts, ulimits, dockerResolver}
	allCorrections  = slices.Concat(correctionsOf06, correctionsOf07)
)

func (c correction) isIn(s steading.Service) bool {
	without := s
	c.remove(&without)
	return !equality.Semantic.DeepEqual(s, without)
}

// affected lists the services that have the correction, or returns "".
func (c correction) affected(services []steading.Service) string {
	var all []string
	for _, s := range services {
		if c.isIn(s) {
			all = append(all, shown(s.Name))
		}
	}
	return abbreviateList(all)
}

type corrections []correction

// removedFrom returns a service without the corrections.
func (all corrections) removedFrom(s steading.Service) steading.Service {
	for _, c := range all {
		c.remove(&s)
	}
	return s
}

// areMissing reports whether the translated service has one of the corrections, and the service as written to the claim does not.
func (all corrections) areMissing(written, translated steading.Service) bool {
	return slices.ContainsFunc(all, func(c correction) bool { return c.isIn(translated) && !c.isIn(written) })
}

// uncorrected returns a service as v0.5.0 translated it.
func uncorrected(s steading.Service) steading.Service { return allCorrections.removedFrom(s) }

// postponable returns the sets of corrections that a service with this record may be missing.
func (s source) postponable() []corrections {
	switch {
	case len(s.Files) == 0, s.Postponed:
		return []corrections{correctionsOf07, allCorrections}
	case !s.Corrected:
		return []corrections{correctionsOf07}
	default:
		return nil
	}
}

// postpone omits the settings from a running environment's claim that would restart containers although the project is unchanged.
func (pl *planner) postpone(p *deployPlan) {
	if p.stored.Spec.State != steading.StateRunning {
		return
	}
	undumped := p.postponePasswords()
	pl.postponeCorrections(p)
	if !pl.writesManifest { // A manifest has no record of who has chosen the stores.
		undumped = append(undumped, p.postponeRecipes()...)
	}
	if len(undumped) > 0 && !pl.mode.inWatch() {
		slices.Sort(undumped)
		p.notes.addf("Note: backups have no dump of %s, as before the upgrade. They get one when the service next changes, or after \"up --force-recreate\".",
			abbreviateList(undumped))
	}
}

// postponeCorrections omits the corrections from containers that an earlier release deployed, until those containers restart for another
// reason. The first up after an upgrade therefore restarts nothing.
func (pl *planner) postponeCorrections(p *deployPlan) {
	translated := p.claim.DeepCopy().Spec.Containers()
	sources := sourcesOf(p.stored)
	for i, s := range p.claim.Spec.Services {
		p.postponeInService(&p.claim.Spec.Services[i], sources[s.Name])
	}
	p.postponeInRuntime()
	for _, c := range allCorrections {
		var postponed []steading.Service
		for _, container := range translated {
			if !c.isIn(containerOf(p.claim, container.Name).Service) {
				postponed = append(postponed, container.Service)
			}
		}
		if affected := c.affected(postponed); affected != "" && !pl.mode.inWatch() {
			p.notes.addf("Note: "+c.without+", as before the upgrade. The new behavior applies when the service next changes, or after \"up --force-recreate\".", affected)
		}
	}
}

// postponeInService removes corrections from a service of the plan's claim, if they are its only difference from the stored claim.
func (p *deployPlan) postponeInService(s *steading.Service, record source) {
	stored := containerOf(p.stored, s.Name).Service
	stored.Stores = s.Stores // postponeRecipes decides on the stores.
	explains := func(set corrections) bool { return equality.Semantic.DeepEqual(set.removedFrom(*s), stored) }
	if slices.Contains(p.restarts.containers, s.Name) || !slices.ContainsFunc(record.postponable(), explains) {
		return
	}
	for _, v := range s.Env {
		if v.From != nil && !slices.ContainsFunc(stored.Env, func(kept steading.ServiceVariable) bool { return kept.Name == v.Name }) {
			delete(p.stack.Secret, v.From.Key) // The variable belongs to a postponed pre_stop hook.
		}
	}
	*s = *stored.DeepCopy()
}

// postponeInRuntime is like postponeInService, for a dev container's runtime. The runtime has no source record, and pre_stop is its only
// correction of v0.6.0.
func (p *deployPlan) postponeInRuntime() {
	r := p.claim.Spec.Runtime
	if r == nil || slices.Contains(p.restarts.containers, r.Container().Name) {
		return
	}
	for _, set := range []corrections{correctionsOf07, allCorrections} {
		if without := set.removedFromRuntime(*r); equality.Semantic.DeepEqual(without, p.stored.Spec.Runtime) {
			p.claim.Spec.Runtime = without
			return
		}
	}
}

func (all corrections) removedFromRuntime(r steading.Runtime) *steading.Runtime {
	s := all.removedFrom(r.Container().Service)
	r.Ready = s.Ready
	r.Links = s.Links
	r.Common = s.Common
	return &r
}

var (
	// unknownCorrection matches the error with which a platform before v0.7.0 rejects the field of a correction.
	unknownCorrection = regexp.MustCompile(`unknown field \\?"spec\.(services\[\d+\]|runtime)\.(retries|unsetEnv|ulimits|dockerResolver|ready\.timeoutSeconds)`)
	// unknownBefore06 matches that error only for a platform before v0.6.0.
	unknownBefore06 = regexp.MustCompile(`unknown field \\?"spec\.services\[\d+\]\.(retries|unsetEnv)`)
)

// fitEarlierPlatform removes the fields from a plan that an earlier platform does not support, and that the services can run without.
// rejection is the platform's error. It returns a warning for each such field.
func (pl *planner) fitEarlierPlatform(p *deployPlan, rejection error) (warnings notes, _ error) {
	before06 := unknownBefore06.MatchString(rejection.Error())
	if before06 {
		warnings = p.removeUnsupported(corrections{limitedRetries, unsetVariables}, "v0.6.0")
	}
	warnings = append(warnings, p.removeUnsupported(correctionsOf07, "v0.7.0")...)
	pl.recordSources(p)
	if before06 {
		return warnings, pl.Abort.checkEarlierPlatform(p)
	}
	return warnings, nil
}

// removeUnsupported removes corrections that need the given release from the plan's claim, and returns a warning for each.
func (p *deployPlan) removeUnsupported(unsupported corrections, release string) (warnings notes) {
	spec := &p.claim.Spec
	var containers []steading.Service
	for _, c := range spec.Containers() {
		containers = append(containers, c.Service)
	}
	for _, c := range unsupported {
		if affected := c.affected(containers); affected != "" {
			warnings.addf("Warning: "+c.without+", since this platform is older than %s.", affected, release)
		}
	}
	for i, s := range spec.Services {
		spec.Services[i] = unsupported.removedFrom(s)
	}
	if spec.Runtime != nil {
		spec.Runtime = unsupported.removedFromRuntime(*spec.Runtime)
	}
	return warnings
}
