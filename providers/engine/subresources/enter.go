// Package subresources serves the log, commands and ports of environments on machines, and the log and commands of operators' Workloads, as
// subresources of provider-engine's relay.
package subresources

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"time"

	"golang.org/x/sync/singleflight"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/node"
	"github.com/steading-dev/steading/providers/internal/relay"
)

const inspectTimeout = 30 * time.Second

// API returns the relay API that serves the subresources.
func API(c client.Reader, engines *node.Engines) relay.API {
	s := &server{client: c, engines: engines}
	return relay.API{Group: names.MachineRelay, Subresources: map[string]relay.Subresource{
		"environments/log":         {Verb: "get", Serve: s.inContainer(s.ofEnvironment, serveLog)},
		"environments/attach":      {Verb: "create", Serve: s.inContainer(s.ofEnvironment, serveAttach)},
		"environments/exec":        {Verb: "create", Serve: s.inContainer(s.ofEnvironment, s.serveExec)},
		"environments/portforward": {Verb: "create", Serve: s.inContainer(s.ofEnvironment, s.servePort)},
		"workloads/log":            {Verb: "get", OfOperators: true, Serve: s.inContainer(s.ofOperators, serveLog)},
		"workloads/exec":           {Verb: "create", OfOperators: true, Serve: s.inContainer(s.ofOperators, s.serveExec)},
	}}
}

type server struct {
	client   client.Reader
	engines  *node.Engines
	installs singleflight.Group
}

// A container holds a workload's state, and the engine of the machine that it runs on.
type container struct {
	engine.Workload
	ref    engine.Ref
	engine engine.Engine
	// raw is true if the workload runs on the host's file system.
	raw bool
}

type (
	finder  func(ctx context.Context, tenant, name string) (*v1alpha1.Workload, error)
	handler func(http.ResponseWriter, *http.Request, container) error
)

// inContainer returns a handler that finds the container and calls serve. It opens a new engine for each request, for two reasons. Only the
// leader replica keeps its cached engines up to date. And long-lived streams must not delay the calls of the leader's reconciles.
func (s *server) inContainer(find finder, serve handler) func(w http.ResponseWriter, r *http.Request, tenant, name string) error {
	return func(w http.ResponseWriter, r *http.Request, tenant, name string) error {
		ctx, cancel := context.WithTimeout(r.Context(), inspectTimeout)
		defer cancel()
		workload, err := find(ctx, tenant, name)
		if err != nil {
			return err
		}
		n := &v1alpha1.EngineNode{}
		if err := s.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: node.NameOf(workload)}, n); err != nil {
			return err
		}
		e, err := s.engines.Open(ctx, n)
		if err != nil {
			return err
		}
		defer e.Close() //nolint:errcheck // The response is complete.
		ref := engine.Ref{Namespace: workload.Namespace, Name: workload.Name, UID: cmp.Or(workload.Status.AtProvider.AdoptedUID, string(workload.UID))}
		found, err := e.Inspect(ctx, ref)
		if err != nil {
			return fmt.Errorf("cannot find the container of %s: %w", name, err)
		}
		host := workload.Spec.ForProvider.Host
		return serve(w, r, container{Workload: found, ref: ref, engine: e, raw: host != nil && host.Raw})
	}
}

// ofEnvironment returns an environment's Workload. It does not match an operator's Workload with the same name.
func (s *server) ofEnvironment(ctx context.Context, tenant, name string) (*v1alpha1.Workload, error) {
	w := &v1alpha1.Workload{}
	if err := s.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Environment(tenant, name)}, w); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if of := w.Spec.ForProvider.Environment; of == nil || of.Identity.Tenant != tenant || of.Identity.Environment != name {
		return nil, kerrors.NewBadRequest(fmt.Sprintf("tenant %s has no environment %s on a machine", tenant, name))
	}
	return w, nil
}

// ofOperators returns an operator's Workload that is placed on a node. For a missing Workload it returns BadRequest, because clients
// interpret NotFound to mean that the relay API is not registered.
func (s *server) ofOperators(ctx context.Context, _, name string) (*v1alpha1.Workload, error) {
	w := &v1alpha1.Workload{}
	if err := s.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: name}, w); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if node.NameOf(w) == "" {
		return nil, kerrors.NewBadRequest(fmt.Sprintf("Workload %s is not assigned to a node: see its conditions", name))
	}
	return w, nil
}

func (c container) running() error {
	if c.State != engine.Running {
		return kerrors.NewBadRequest("the container is not running: check its log for the cause")
	}
	return nil
}
