// Package setup installs or upgrades Steading's Crossplane packages, and then applies their ClusterProviderConfigs.
//
// The chart runs it as a hook, for two reasons. The ClusterProviderConfig kinds exist only once the packages are installed. And if Helm
// owned the packages, uninstalling the chart would delete every claim.
package setup

import (
	"context"
	"fmt"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
)

const (
	fieldManager = "steading-chart"
	pause        = time.Second
	// reportAfter is how long a reason for waiting must persist before it is logged. Each package passes through several transient states that
	// look alarming.
	reportAfter = 10 * time.Second
	// writeTimeout is longer than the API server takes to pick up a new kind, field or role.
	writeTimeout = 30 * time.Second
)

// A Plan is the setup's input, which the chart renders.
type Plan struct {
	// Packages are applied in this order.
	Packages []Package `json:"packages"`
	// PullSecrets are the names of the packages' image pull Secrets, which are in Crossplane's namespace.
	PullSecrets []string   `json:"pullSecrets"`
	Settings    []Settings `json:"settings"`
}

// A Setup executes a Plan. It is safe to run again at any time.
type Setup struct {
	Client dynamic.Interface
	// Say receives a line for each step, and for each persistent reason for waiting.
	Say func(string)
}

// Run executes the plan, and returns once the platform accepts claims.
func (s Setup) Run(ctx context.Context, plan Plan) error {
	packages, err := s.adopt(ctx, plan.Packages)
	if err != nil {
		return err
	}
	for _, p := range packages {
		if err := s.install(ctx, p, plan.PullSecrets); err != nil {
			return err
		}
	}
	for _, p := range packages {
		if err := s.await(ctx, p.shortName(), func(ctx context.Context) (string, error) { return s.unhealthy(ctx, p) }); err != nil {
			return err
		}
		if err := s.touch(ctx, p); err != nil {
			return err
		}
		s.Say(p.shortName() + " is healthy")
	}
	for _, settings := range plan.Settings {
		if err := s.configure(ctx, settings); err != nil {
			return err
		}
	}
	if err := s.await(ctx, "the claim CRDs", s.notOffered); err != nil {
		return err
	}
	s.Say("the platform accepts claims")
	return nil
}

// await polls until obstacle returns "". It returns early only if a request is forbidden or unauthorized, which happens when the hook loses
// its permissions after Helm's timeout.
func (s Setup) await(ctx context.Context, what string, obstacle func(context.Context) (string, error)) error {
	var last, said string
	var since time.Time
	err := wait.PollUntilContextCancel(ctx, pause, true, func(ctx context.Context) (bool, error) {
		now, err := obstacle(ctx)
		if kerrors.IsForbidden(err) || kerrors.IsUnauthorized(err) || ctx.Err() != nil {
			return false, err
		}
		if err != nil {
			now = err.Error()
		}
		if now != last {
			last, since = now, time.Now()
		}
		if now != "" && now != said && time.Since(since) >= reportAfter {
			said = now
			s.Say("waiting for " + what + ": " + now)
		}
		return now == "", nil
	})
	if err != nil {
		return fmt.Errorf("gave up waiting for %s (%s): %w", what, last, err)
	}
	return nil
}

// retryRequest retries a request for up to writeTimeout, and returns its last error.
func retryRequest(ctx context.Context, request func() error) error {
	var last error
	err := wait.PollUntilContextTimeout(ctx, pause, writeTimeout, true, func(context.Context) (bool, error) {
		last = request()
		return last == nil || kerrors.IsInvalid(last), nil
	})
	if last != nil {
		return last
	}
	return err
}

func (s Setup) apply(ctx context.Context, resource schema.GroupVersionResource, o *unstructured.Unstructured) error {
	return retryRequest(ctx, func() error {
		_, err := s.Client.Resource(resource).Apply(ctx, o.GetName(), o, metav1.ApplyOptions{FieldManager: fieldManager, Force: true})
		return err
	})
}

func object(resource schema.GroupVersionResource, kind, name string, spec map[string]any) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": resource.GroupVersion().String(), "kind": kind, "metadata": map[string]any{"name": name}, "spec": spec,
	}}
}

func text(o *unstructured.Unstructured, path ...string) string {
	value, _, _ := unstructured.NestedString(o.Object, path...)
	return value
}
