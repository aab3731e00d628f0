// Package enter serves the log, commands and ports of environments on machines, as subresources of provider-engine's relay.
package enter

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

// API returns the subresources.
func API(c client.Reader, engines *node.Engines) relay.API {
	s := &server{client: c, engines: engines}
	return relay.API{Group: names.MachineRelay, Resource: "environments", Subresources: map[string]relay.Subresource{
		"log":         s.subresource("get", serveLog),
		"exec":        s.subresource("create", s.serveExec),
		"portforward": s.subresource("create", s.servePort),
	}}
}

type server struct {
	client   client.Reader
	engines  *node.Engines
	installs singleflight.Group
}

// A container is an environment's workload on its machine.
type container struct {
	engine.Workload
	ref    engine.Ref
	engine engine.Engine
}

// subresource opens an engine for each request. Only the leader keeps its engines current, and streams must not delay its calls.
func (s *server) subresource(verb string, serve func(http.ResponseWriter, *http.Request, container) error) relay.Subresource {
	return relay.Subresource{Verb: verb, Serve: func(w http.ResponseWriter, r *http.Request, tenant, name string) error {
		ctx, cancel := context.WithTimeout(r.Context(), inspectTimeout)
		defer cancel()
		ref, n, err := s.find(ctx, tenant, name)
		if err != nil {
			return err
		}
		e, err := s.engines.Open(ctx, n)
		if err != nil {
			return err
		}
		defer e.Close() //nolint:errcheck // The response is complete.
		found, err := e.Inspect(ctx, ref)
		if err != nil {
			return fmt.Errorf("cannot find the container of environment %s: %w", name, err)
		}
		return serve(w, r, container{Workload: found, ref: ref, engine: e})
	}}
}

// find returns an environment's Workload and node. An operator's Workload of the same name does not count.
func (s *server) find(ctx context.Context, tenant, name string) (engine.Ref, *v1alpha1.EngineNode, error) {
	w, n := &v1alpha1.Workload{}, &v1alpha1.EngineNode{}
	if err := s.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Environment(tenant, name)}, w); client.IgnoreNotFound(err) != nil {
		return engine.Ref{}, nil, err
	}
	if of := w.Spec.ForProvider.Environment; of == nil || of.Identity.Tenant != tenant || of.Identity.Environment != name {
		return engine.Ref{}, nil, kerrors.NewBadRequest(fmt.Sprintf("tenant %s has no environment %s on a machine", tenant, name))
	}
	err := s.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: node.NameOf(w)}, n)
	return engine.Ref{Namespace: w.Namespace, Name: w.Name, UID: cmp.Or(w.Status.AtProvider.AdoptedUID, string(w.UID))}, n, err
}

func (c container) running() error {
	if c.State != engine.Running {
		return kerrors.NewBadRequest("the container does not run: its log may say why")
	}
	return nil
}
