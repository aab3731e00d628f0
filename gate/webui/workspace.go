package webui

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

// A workspace holds the details of an environment that a developer needs: its URLs, its services, and the commands to connect to it.
type workspace struct {
	// Preview is nil unless the environment belongs to a pull request.
	Preview   *trace.Preview
	Addresses []address
	Services  []service
	// RolledBackLog is the path of the page with the log of the rolled-back version. It is set only if the last change was rolled back.
	RolledBackLog string
	// Commands are the commands to connect to the environment. They are empty if the environment is only a record, with nothing deployed.
	Commands []string
	// More lists the commands for less common operations.
	More    []string
	Actions []*action
	// AwakeUntil is when the scheduled hours and the idle timeout apply again. It may be in the past.
	AwakeUntil time.Time
}

// KeptAwake reports whether the scheduled hours and the idle timeout are currently overridden.
func (w *workspace) KeptAwake() bool { return time.Now().Before(w.AwakeUntil) }

// previewText returns the text of a preview that the filter searches. It is empty for a nil workspace.
func (w *workspace) previewText() string {
	if w == nil || w.Preview == nil {
		return ""
	}
	return "preview " + w.Preview.String() + " " + w.Preview.Branch.Value
}

type address struct{ URL, Audience string }

// Host returns the URL without its scheme.
func (a address) Host() string { return a.URL[strings.LastIndex(a.URL, "/")+1:] }

// A service is one of spec.services, or the runtime.
type service struct {
	Name, Phase string
	State       trace.State
	// Log is the path of the page with the service's log. It is empty if the user may not read the log.
	Log string
}

func newWorkspace(e *steading.Environment, s trace.Summary) *workspace {
	w := &workspace{Preview: trace.PreviewOf(e), Actions: actionsFor(e)}
	w.AwakeUntil, _ = time.Parse(time.RFC3339, e.Annotations[names.AnnotationAwakeUntil]) // The Scheduled condition reports an invalid value.
	for _, a := range e.Status.Addresses {
		w.Addresses = append(w.Addresses, address{a.URL, trace.Audience(e.Spec.People, a)})
	}
	if e.Status.Context == nil || e.Status.Phase == steading.EnvironmentExpired || e.DeletionTimestamp != nil {
		return w
	}
	logOf := func(name string) string { return logPath(client.NameOf(e), trace.Log{Container: name}) }
	if !e.Spec.ServicesAlone() {
		w.Services = []service{{Name: "runtime", Phase: s.Phase, State: s.State, Log: logOf(names.RuntimeContainer)}}
	}
	for _, seen := range e.Status.Services {
		w.Services = append(w.Services, service{Name: seen.Name, Phase: string(seen.State), State: trace.StateOfService(seen.State), Log: logOf(seen.Name)})
	}
	if e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonRolledBack && trace.MayHaveLog(e.Status.Rollback) {
		w.RolledBackLog = logPath(client.NameOf(e), trace.Log{Container: names.RuntimeContainer, RolledBack: true})
	}
	if e.Spec.Builder != nil {
		return w
	}
	ssh, code := "kubectl steading ssh "+client.NameOf(e), "kubectl steading code "+client.NameOf(e)
	if name := serviceToEnter(e); name != "" {
		ssh += " " + name
		code += " --service " + name
	}
	w.Commands = []string{ssh, code}
	return w
}

// logPath returns the path of the page with a log of the environment TENANT/NAME.
func logPath(environment string, l trace.Log) string {
	query := url.Values{paramLog: {l.Container}}
	if l.RolledBack {
		query.Set(paramRolledBack, "true")
	}
	return environments.Path() + "/" + environment + "?" + query.Encode()
}

func logLabel(l trace.Log) string {
	return "Log of " + request{log: l.Container, rolledBack: l.RolledBack}.logName()
}

// serviceToEnter returns the service that the suggested commands name, or "" if the environment has a runtime. It prefers a service with
// the project's files, and then one with a URL, because the first service is often a database.
func serviceToEnter(e *steading.Environment) string {
	if !e.Spec.ServicesAlone() {
		return ""
	}
	hasProject := func(s steading.Service) bool {
		return slices.ContainsFunc(s.Mounts, func(m steading.Mount) bool { return m.Volume == names.ProjectVolume })
	}
	hasURL := func(s steading.Service) bool { return slices.Contains(e.Spec.Expose.Hosts(), s.Name) }
	for _, matches := range []func(steading.Service) bool{hasProject, hasURL, func(steading.Service) bool { return true }} {
		for _, s := range e.Spec.Services {
			if !s.Once && matches(s) {
				return s.Name
			}
		}
	}
	return ""
}

// moreCommands returns the additional commands that are shown on an environment's own page.
func moreCommands(e *steading.Environment) []string {
	var all []string
	for _, verb := range []string{"share %s --with NAME", "secret %s NAME", "backups %s", "restore %s", "clone %s COPY", "delete %s"} {
		all = append(all, "kubectl steading "+fmt.Sprintf(verb, client.NameOf(e)))
	}
	return all
}
