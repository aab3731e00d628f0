package main

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource/unstructured/claim"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	pkgv1 "github.com/crossplane/crossplane/apis/v2/pkg/v1"
	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/crossplane/function-sdk-go/response"
	"github.com/google/go-containerregistry/pkg/crane"
	"google.golang.org/protobuf/types/known/structpb"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	functions "github.com/steading-dev/steading/functions/serve"
	"github.com/steading-dev/steading/local/platform"
)

// These names are also in testdata/floor.yaml.
const (
	floorFunction  = "function-floor"
	floorNamespace = "floor"
)

// A floor is the baseline for the minimum work that Crossplane needs for a claim. Its composite has three ConfigMaps, just as an
// environment's has three managed resources, and is ready immediately.
type floor struct {
	fnv1.UnimplementedFunctionRunnerServiceServer
	admin client.Client
}

// newFloor installs the minimal claim kind, and serves its composition function until ctx is done.
func newFloor(ctx context.Context, p *platform.Platform, admin client.Client) (*floor, error) {
	f := &floor{admin: admin}
	address, err := f.serve(ctx, p)
	if err != nil {
		return nil, err
	}
	if err := installFloorPackage(ctx, p); err != nil {
		return nil, err
	}
	if err := p.Plane.ConnectFunction(ctx, floorFunction, address); err != nil {
		return nil, err
	}
	if err := p.Plane.ApplyFiles(ctx, "test/bench/testdata/floor.yaml"); err != nil {
		return nil, err
	}
	// Create one claim first, so that Crossplane starts its controllers and watches.
	err = eventually(ctx, "the floor's claim offered", func(ctx context.Context) (bool, error) {
		err := admin.Create(ctx, floorClaim(0))
		if meta.IsNoMatchError(err) {
			return false, nil
		}
		return true, client.IgnoreNotFound(err)
	})
	if err != nil {
		return nil, err
	}
	if err := f.waitReady(ctx, 0); err != nil {
		return nil, err
	}
	return f, f.remove(ctx, 1)
}

func (f *floor) serve(ctx context.Context, p *platform.Platform) (address string, _ error) {
	certificates, err := p.Plane.PackageCertificates(ctx, floorFunction)
	if err != nil {
		return "", err
	}
	started, failed := make(chan net.Addr, 1), make(chan error, 1)
	go func() {
		failed <- functions.Serve(ctx, f, functions.Options{
			Address: "127.0.0.1:0", TLSDir: certificates, Log: slog.Default(), Started: func(a net.Addr) { started <- a },
		})
	}()
	select {
	case a := <-started:
		return a.String(), nil
	case err := <-failed:
		return "", fmt.Errorf("cannot serve the floor's function: %w", err)
	}
}

// installFloorPackage installs a copy of function-steading's package, of which Crossplane reads only the metadata. It must be a copy,
// because Crossplane does not install one repository twice.
func installFloorPackage(ctx context.Context, p *platform.Platform) error {
	ours, copied := &pkgv1.Function{}, &pkgv1.Function{}
	if err := p.Plane.Client().Get(ctx, client.ObjectKey{Name: platform.Function}, ours); err != nil {
		return err
	}
	copied.Name, copied.Spec.Package = floorFunction, p.Registry.Host()+"/bench/"+floorFunction+":v0.0.1"
	if err := crane.Copy(ours.Spec.Package, copied.Spec.Package, crane.WithContext(ctx), crane.Insecure); err != nil {
		return fmt.Errorf("cannot publish the floor's function: %w", err)
	}
	return p.Plane.Client().Create(ctx, copied)
}

// RunFunction composes the ConfigMaps.
func (*floor) RunFunction(_ context.Context, req *fnv1.RunFunctionRequest) (*fnv1.RunFunctionResponse, error) {
	composite := req.GetObserved().GetComposite().GetResource().GetFields()["metadata"].GetStructValue().GetFields()["name"].GetStringValue()
	rsp := response.To(req, time.Hour)
	rsp.Desired = &fnv1.State{Resources: map[string]*fnv1.Resource{}}
	for _, name := range []string{"a", "b", "c"} {
		configMap, err := structpb.NewStruct(map[string]any{
			"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"namespace": floorNamespace, "name": composite + "-" + name},
		})
		if err != nil {
			return nil, err
		}
		rsp.Desired.Resources[name] = &fnv1.Resource{Resource: configMap, Ready: fnv1.Ready_READY_TRUE}
	}
	return rsp, nil
}

func floorClaim(i int) *claim.Unstructured {
	c := claim.New(claim.WithGroupVersionKind(schema.GroupVersionKind{Group: "bench.example.com", Version: "v1", Kind: "Floor"}))
	c.SetNamespace(floorNamespace)
	c.SetName(fmt.Sprintf("f%d", i))
	c.Object["spec"] = map[string]any{}
	return c
}

// create creates n claims at once, and waits until they are ready.
func (f *floor) create(ctx context.Context, n int) error {
	if err := together(n, func(i int) error { return f.admin.Create(ctx, floorClaim(i)) }); err != nil {
		return err
	}
	for i := range n {
		if err := f.waitReady(ctx, i); err != nil {
			return err
		}
	}
	return nil
}

func (f *floor) waitReady(ctx context.Context, i int) error {
	c := floorClaim(i)
	return eventually(ctx, "floor "+c.GetName()+" ready", func(ctx context.Context) (bool, error) {
		err := f.admin.Get(ctx, client.ObjectKeyFromObject(c), c)
		return c.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue, err
	})
}

// remove deletes n claims, and waits until they are gone.
func (f *floor) remove(ctx context.Context, n int) error {
	if err := together(n, func(i int) error { return f.admin.Delete(ctx, floorClaim(i)) }); err != nil {
		return err
	}
	for i := range n {
		c := floorClaim(i)
		err := eventually(ctx, "floor "+c.GetName()+" gone", func(ctx context.Context) (bool, error) {
			err := f.admin.Get(ctx, client.ObjectKeyFromObject(c), c)
			return err != nil, client.IgnoreNotFound(err)
		})
		if err != nil {
			return err
		}
	}
	return nil
}
