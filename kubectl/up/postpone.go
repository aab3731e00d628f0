package up

import (
	"maps"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/compose"
)

// A correction is a service setting that this version of the plugin derives from a compose file, but that v0.5.0 did not.
type correction struct {
	// without is a format string that describes the behavior of services without the setting. Its %s is for their names.
	without string
	// remove takes the setting out of a service, without modifying the service's slices.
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
	corrections = []correction{limitedRetries, unsetVariables, preStopHooks, exitWithPorts}
)

func (c correction) isIn(s steading.Service) bool {
	without := s
	c.remove(&without)
	return !equality.Semantic.DeepEqual(s, without)
}

// uncorrected returns a service as v0.5.0 translated it.
func uncorrected(s steading.Service) steading.Service {
	for _, c := range corrections {
		c.remove(&s)
	}
	return s
}

// lacksCorrection reports whether the translated service has a correction that is missing from the service as written to the claim.
func lacksCorrection(written, translated steading.Service) bool {
	return slices.ContainsFunc(corrections, func(c correction) bool { return c.isIn(translated) && !c.isIn(written) })
}

// postponeCorrections omits the corrections from containers that an earlier release deployed, until those containers restart for another
// reason. The first up after an upgrade therefore restarts nothing.
func (pl *planner) postponeCorrections(p *deployPlan) {
	stored, e := p.stored, p.claim
	if stored.Spec.State != steading.StateRunning {
		return
	}
	sources := sourcesOf(stored)
	var postponed []steading.Service
	for i, s := range e.Spec.Services {
		ofEarlierRelease := len(sources[s.Name].Files) == 0 || sources[s.Name].Postponed
		if !ofEarlierRelease || slices.Contains(p.restarts.containers, s.Name) || !equality.Semantic.DeepEqual(uncorrected(s), containerOf(stored, s.Name).Service) {
			continue
		}
		e.Spec.Services[i] = uncorrected(s)
		postponed = append(postponed, s)
		maps.DeleteFunc(p.stack.Secret, func(key string, _ []byte) bool {
			return slices.ContainsFunc(s.Env, func(v steading.ServiceVariable) bool {
				return compose.IsPreStopVariable(v) && v.From != nil && v.From.Key == key
			})
		})
	}
	postponed = append(postponed, p.postponeInRuntime()...)
	for _, c := range corrections {
		if affected := c.affected(postponed); affected != "" && !pl.mode.inWatch() {
			p.notes.addf("Note: "+c.without+", as before the upgrade. The new behavior applies when the service next changes, or after \"up --force-recreate\".", affected)
		}
	}
}

// postponeInRuntime postpones the pre_stop correction of a dev container's runtime. If it does, it returns the runtime as translated. The
// runtime has no other correction, and no source record.
func (p *deployPlan) postponeInRuntime() []steading.Service {
	e := p.claim
	if e.Spec.Runtime == nil || slices.Contains(p.restarts.containers, e.Spec.Runtime.Container().Name) {
		return nil
	}
	translated, without := e.Spec.Runtime.Container().Service, *e.Spec.Runtime
	without.PreStop = nil
	if !equality.Semantic.DeepEqual(&without, p.stored.Spec.Runtime) {
		return nil
	}
	e.Spec.Runtime = &without
	return []steading.Service{translated}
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

// unknownCorrection matches the error with which a platform before v0.6.0 rejects the retries and unsetEnv fields.
var unknownCorrection = regexp.MustCompile(`unknown field \\?"spec\.services\[\d+\]\.(retries|unsetEnv)`)

// fitEarlierPlatform removes the fields from a plan that a platform before v0.6.0 does not support, and that the services can run without.
// It returns a warning for each such field.
func (pl *planner) fitEarlierPlatform(p *deployPlan) (warnings notes, _ error) {
	services := p.claim.Spec.Services
	for _, c := range []correction{limitedRetries, unsetVariables} {
		if affected := c.affected(services); affected != "" {
			warnings.addf("Warning: "+c.without+", since this platform is older than v0.6.0.", affected)
		}
		for i := range services {
			c.remove(&services[i])
		}
	}
	pl.recordSources(p)
	return warnings, pl.Abort.checkEarlierPlatform(p)
}
