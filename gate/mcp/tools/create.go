package tools

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

// A createInput holds all the settings that the coding agent may choose. The size, network, exposure and Secrets are chosen by the user who
// runs the MCP server.
type createInput struct {
	Name       string            `json:"name,omitempty" jsonschema:"NAME or TENANT/NAME, in lower-case letters, digits and hyphens. Default: a generated name."`
	Image      string            `json:"image,omitempty" jsonschema:"The container image, such as node:22."`
	Command    []string          `json:"command,omitempty" jsonschema:"Overrides the image's command and arguments. The command must keep running."`
	Repository string            `json:"repository,omitempty" jsonschema:"The https URL of a git repository to clone. Commands start in the clone."`
	Ref        string            `json:"ref,omitempty" jsonschema:"The repository's branch, tag or commit."`
	Variables  map[string]string `json:"variables,omitempty" jsonschema:"Environment variables. They are not secret."`
	Port       uint16            `json:"port,omitempty" jsonschema:"The port to expose. It gets an external URL only if your user allows that."`
}

func (s *Server) createDescription() string {
	t := s.Template
	text := fmt.Sprintf("Create an environment, and wait up to %s for it to start; if it takes longer, other tools wait for it. "+
		"You may have up to %d environments.", callTimeout, s.MaxEnvironments)
	if t.Size != nil {
		text += " Each environment has " + size(t.Size) + "."
	}
	text += describeNetwork(t.Network)
	if t.Runtime.Image != "" {
		text += " The default image is " + t.Runtime.Image + "."
	}
	if t.Repository != nil {
		text += " The default repository is " + t.Repository.URL + "."
	}
	return text
}

func (s *Server) create(ctx context.Context, in createInput) (environment, error) {
	name, err := newName(in.Name)
	if err != nil {
		return environment{}, err
	}
	namespace, err := s.reach.namespaceFor(name.Tenant)
	if err != nil {
		return environment{}, err
	}
	spec, err := in.applyTo(*s.Template.DeepCopy())
	if err != nil {
		return environment{}, err
	}
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name.Name}, Spec: spec}
	if err := s.restrict(ctx, e, nil); err != nil {
		return environment{}, err
	}
	return s.launch(ctx, e)
}

func newName(text string) (client.Name, error) {
	return client.ParseEnvironment("environment/" + cmp.Or(text, "agent-"+rand.String(5)))
}

func (in createInput) applyTo(spec steading.EnvironmentSpec) (steading.EnvironmentSpec, error) {
	r := spec.Runtime
	if in.Image != "" && in.Image != r.Image { // Clear the template's command and ready check, which suit only its image.
		spec.Version, r.Image, r.Command, r.Ready = "", in.Image, nil, nil
	}
	if len(in.Command) > 0 {
		r.Command = in.Command
	}
	for _, name := range slices.Sorted(maps.Keys(in.Variables)) {
		r.Env = slices.DeleteFunc(r.Env, func(v steading.Variable) bool { return v.Name == name })
		r.Env = append(r.Env, steading.Variable{Name: name, Value: in.Variables[name]})
	}
	if in.Port != 0 {
		r.Ports = []steading.Port{{Name: "web", Port: int32(in.Port)}}
	}
	// Replace the whole spec.repository, so that the template's credential Secret is not sent to a git server that the coding agent chose.
	if in.Repository != "" && (spec.Repository == nil || spec.Repository.URL != in.Repository) {
		spec.Repository = &steading.Repository{URL: in.Repository}
	}
	switch {
	case r.Image+spec.Version == "":
		return spec, errors.New("no image is specified: set the argument \"image\", for example to node:22")
	case spec.Repository != nil:
		spec.Repository.Ref = cmp.Or(in.Ref, spec.Repository.Ref)
	case in.Ref != "":
		return spec, errors.New("the argument \"ref\" needs a repository")
	}
	return spec, nil
}

type cloneInput struct {
	Environment string `json:"environment" jsonschema:"The name of the environment to copy."`
	Name        string `json:"name,omitempty" jsonschema:"The copy's name, in lower-case letters, digits and hyphens. Default: a generated name."`
}

func (s *Server) clone(ctx context.Context, in cloneInput) (environment, error) {
	source, err := s.find(ctx, in.Environment)
	if err != nil {
		return environment{}, err
	}
	name, err := newName(in.Name)
	if err != nil {
		return environment{}, err
	}
	if tenant := client.TenantOf(source); cmp.Or(name.Tenant, tenant) != tenant {
		return environment{}, fmt.Errorf("a copy must be in the tenant %s: omit the tenant from its name", tenant)
	}
	if err := s.checkLimit(ctx, 1); err != nil { // Check before the slow backup.
		return environment{}, err
	}
	var e *steading.Environment
	err = s.caller.StartClone(ctx, source, name.Name, func(claim *steading.Environment) error {
		e = claim
		confine(&e.Spec, s.Template.DeepCopy())
		if err := s.restrict(ctx, e, source); err != nil {
			return err
		}
		return s.submit(ctx, e)
	})
	if err != nil {
		return environment{}, err
	}
	return s.awaitNew(ctx, e)
}

// confine restricts the spec of a copied environment to the settings that the user allows for the coding agent's environments. The copy
// keeps spec.size, because its data and components need that size. [Server.restrict] sets the network.
func confine(spec, template *steading.EnvironmentSpec) {
	spec.State, spec.Schedule, spec.ExpireAt = steading.StateRunning, template.Schedule, nil
	spec.Docker, spec.Class = template.Docker, cmp.Or(template.Class, spec.Class)
	source := spec.Expose
	spec.Expose = template.Expose
	spec.Expose.Services = source.Services
	spec.Expose.Routes = nil
	for _, r := range source.Routes {
		if r.Service != "" {
			spec.Expose.Routes = append(spec.Expose.Routes, steading.Route{Host: r.Host, Path: r.Path, Service: r.Service})
		}
	}
}

// launch creates an environment that belongs to the coding agent, and waits for it to run.
func (s *Server) launch(ctx context.Context, e *steading.Environment) (environment, error) {
	if err := s.submit(ctx, e); err != nil {
		return environment{}, err
	}
	return s.awaitNew(ctx, e)
}

// awaitNew waits for a submitted environment to run. If admission rejects the claim, or if a clone's backup fails, awaitNew deletes the
// claim, so that the coding agent can retry. Such a claim has no data of its own.
func (s *Server) awaitNew(ctx context.Context, e *steading.Environment) (environment, error) {
	s.record(ctx, e, runtimev1.AgentCreated)
	e, err := s.await(ctx, e, func(c *trace.Chain) bool { return c.State.Urgency() == 0 }, func(c *trace.Chain) bool { return c.Failed() || c.BundleRefused() })
	noBackup := s.caller.CheckCloneBackup(ctx, e)
	if failure, ok := errors.AsType[failureError](err); noBackup != nil || ok && failure.Refused() && e.Status.Context == nil {
		_, undone := s.remove(ctx, e)
		err = errors.Join(cmp.Or(noBackup, err), undone)
	}
	return s.describe(e), err
}

func (s *Server) submit(ctx context.Context, e *steading.Environment) error {
	s.creating.Lock()
	defer s.creating.Unlock()
	s.deleteExpired(ctx, e)
	if err := s.checkLimit(ctx, 1); err != nil {
		return err
	}
	e.TypeMeta = metav1.TypeMeta{APIVersion: steading.GroupVersion.String(), Kind: steading.EnvironmentKind}
	s.reach.markAsOwn(e)
	s.caller.AnnotateCreator(ctx, e)
	// Ignore cancellation from here on, so that a disconnect cannot skip the second count below.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), callTimeout)
	defer cancel()
	err := s.caller.CreateOwn(ctx, e, func() error { return s.caller.Create(ctx, client.RefOf(e), e) })
	if kerrors.IsAlreadyExists(err) {
		return fmt.Errorf("the name %s is taken: choose another name, or omit the name", client.NameOf(e))
	}
	if err != nil || s.Hosted == nil {
		return err
	}
	// Count again, because another replica may have created an environment at the same time.
	if err := s.checkLimit(ctx, 0); err != nil {
		return errors.Join(err, s.caller.DeleteEnvironment(ctx, e, client.DeleteOptions{}))
	}
	return nil
}

// deleteExpired deletes the coding agent's expired claims, which have no data. It keeps those that the user has named, and the source of
// the new environment. It ignores errors, such as for a protected claim, because an expired claim counts toward no limit.
func (s *Server) deleteExpired(ctx context.Context, next *steading.Environment) {
	own, _ := s.own(ctx)
	for _, e := range own {
		isSource := next.Spec.From != nil && next.Spec.From.Environment == e.Name && next.Namespace == e.Namespace
		switch {
		case e.Status.Phase != steading.EnvironmentExpired, s.reach.isNamed(e), isSource:
		case client.NameOf(e) == client.NameOf(next): // Wait for the deletion, which frees the name.
			_, _ = s.remove(ctx, e)
		default:
			_ = s.caller.DeleteEnvironment(ctx, e, client.DeleteOptions{})
		}
	}
}

// checkLimit returns an error if the coding agent's environments and the given number of further ones exceed its limit. As in admission,
// environments that have expired or are being deleted do not count.
func (s *Server) checkLimit(ctx context.Context, further int) error {
	own, err := s.own(ctx)
	if err != nil {
		return err
	}
	own = slices.DeleteFunc(own, func(e *steading.Environment) bool {
		return e.DeletionTimestamp != nil || e.Status.Schedule.Is(steading.ScheduleExpired)
	})
	if len(own)+further <= s.MaxEnvironments {
		return nil
	}
	remedy := "raise --max-environments"
	if s.Hosted != nil {
		remedy = "authorize you again with a higher limit"
	}
	return fmt.Errorf("you may have %d environments, and already have %d: delete an environment, or ask your user to %s", s.MaxEnvironments, len(own)+further-1, remedy)
}
