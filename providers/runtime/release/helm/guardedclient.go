package helm

import (
	"io"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/kube"
)

// A guardedClient returns the panics of a [kubeClient] as errors. Helm applies objects and runs hooks in goroutines of its own, where the
// caller of an operation cannot recover.
type guardedClient struct{ kubeClient }

// Build implements [kube.Interface].
func (c guardedClient) Build(r io.Reader, validate bool) (l kube.ResourceList, _ error) {
	err := Guard(func() (err error) {
		l, err = c.kubeClient.Build(r, validate)
		return err
	})
	return l, err
}

// Create implements [kube.Interface].
func (c guardedClient) Create(l kube.ResourceList) (*kube.Result, error) {
	return guardResult(func() (*kube.Result, error) { return c.kubeClient.Create(l) })
}

// Update implements [kube.Interface].
func (c guardedClient) Update(original, target kube.ResourceList, force bool) (*kube.Result, error) {
	return guardResult(func() (*kube.Result, error) { return c.kubeClient.Update(original, target, force) })
}

// Delete implements [kube.Interface].
func (c guardedClient) Delete(l kube.ResourceList) (*kube.Result, []error) {
	result, err := guardResult(func() (*kube.Result, error) {
		result, errs := c.kubeClient.Delete(l)
		return result, errors.Join(errs...)
	})
	if err != nil {
		return result, []error{err}
	}
	return result, nil
}

// WatchUntilReady implements [kube.Interface].
func (c guardedClient) WatchUntilReady(l kube.ResourceList, timeout time.Duration) error {
	return Guard(func() error { return c.kubeClient.WatchUntilReady(l, timeout) })
}

// guardResult is [Guard] for a method with a result. The result is never nil, because Helm reads it even after
// an error.
func guardResult(run func() (*kube.Result, error)) (result *kube.Result, _ error) {
	err := Guard(func() (err error) {
		result, err = run()
		return err
	})
	if result == nil {
		result = &kube.Result{}
	}
	return result, err
}
