// Package version implements the version command, which reports the version of Steading that a cluster runs, whether the plugin is
// compatible with it, and the newest release.
package version

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"sync"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

// A Report is the output of version -o json. Its text comes from the cluster and the feed, so it must be escaped before it is displayed.
type Report struct {
	Plugin string `json:"plugin"`
	// Platform is the version of the Configuration, or of the chart for a caller who may not read packages. It is empty if unknown.
	Platform   string `json:"platform,omitempty"`
	Chart      string `json:"chart,omitempty"`
	Kubernetes string `json:"kubernetes,omitempty"`
	// Packages are the Crossplane packages, if the caller may read them.
	Packages []Package `json:"packages,omitempty"`
	Newest   *Release  `json:"newest,omitempty"`
	Checks   []Check   `json:"checks,omitempty"`
}

// A Check is the result of one check of the installation. Its state is Off if the check could not be performed.
type Check struct {
	Name    string      `json:"name"`
	State   trace.State `json:"state"`
	Message string      `json:"message"`
}

func check(name string, state trace.State, format string, args ...any) Check {
	return Check{Name: name, State: state, Message: fmt.Sprintf(format, args...)}
}

// Read fills the report. It fails only if the cluster does not respond. Any other read error is reported as the result of a check.
func (r *Report) Read(ctx context.Context, c *client.Client, feeds *http.Client) error {
	kubernetes, err := Kubernetes(ctx, c)
	if err != nil {
		return err
	}
	about, err := readAbout(ctx, c)
	if err != nil {
		return err
	}
	r.Kubernetes, r.Chart = kubernetes, about["version"]

	var (
		reading                       sync.WaitGroup
		packages, definitions, plugin Check
		feedErr                       error
	)
	feed := about["releaseFeed"]
	reading.Go(func() { r.Packages, packages = ReadPackages(ctx, c, r.Chart) })
	reading.Go(func() { definitions = checkDefinitions(ctx, c) })
	reading.Go(func() { plugin = checkPlugin(ctx, c) })
	if feed != "" {
		reading.Go(func() { r.Newest, feedErr = readFeed(ctx, feeds, feed) })
	}
	reading.Wait()
	r.Platform = cmp.Or(versionOf(r.Packages), r.Chart)
	r.Checks = []Check{packages, definitions, r.withPluginAge(plugin), r.checkNewest(feedErr)}
	return ctx.Err()
}

// readAbout returns the data of the ConfigMap in which the chart describes the platform.
func readAbout(ctx context.Context, c *client.Client) (map[string]string, error) {
	about, err := client.Get[corev1.ConfigMap](ctx, c, client.Ref{
		Resource: corev1.SchemeGroupVersion.WithResource("configmaps"), Namespace: names.SystemNamespace, Name: names.About,
	})
	switch {
	case kerrors.IsNotFound(err), kerrors.IsForbidden(err): // Steading is not installed, or the caller has no role in it.
		return map[string]string{}, nil
	case err != nil:
		return nil, err
	}
	return about.Data, nil
}

// Kubernetes returns the API server's version.
func Kubernetes(ctx context.Context, c *client.Client) (string, error) {
	var server struct {
		GitVersion string `json:"gitVersion"`
	}
	err := get(ctx, c, "/version", &server)
	return server.GitVersion, err
}

// withPluginAge turns a successful plugin check into a warning if the plugin is older than the platform. Comparing the definitions cannot
// detect that, because a compatible plugin may still be missing the platform's newer features.
func (r *Report) withPluginAge(fit Check) Check {
	if order, known := compare(r.Plugin, r.Platform); fit.State == trace.Good && known && order < 0 {
		return check(fit.Name, trace.Waiting, "the plugin works, but is older than the platform: install the plugin version %s", r.Platform)
	}
	return fit
}

func (r *Report) checkNewest(feedErr error) Check {
	const name = "Newest"
	switch {
	case feedErr != nil:
		return check(name, trace.Off, "cannot read the release feed: %v", feedErr)
	case r.Newest == nil:
		return check(name, trace.Off, "the operator has not configured a release feed")
	}
	switch order, known := compare(r.Platform, r.Newest.Version); {
	case !known:
		return check(name, trace.Off, "the latest release is %s, but the platform's version is unknown", r.Newest.Version)
	case order < 0:
		return check(name, trace.Waiting, "%s is available", r.Newest)
	default:
		return check(name, trace.Good, "no release is newer; the latest in the feed is %s", r.Newest.Version)
	}
}
