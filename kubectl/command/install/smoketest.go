package install

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/credential"
	"github.com/steading-dev/steading/kubectl/command/install/helm"
	"github.com/steading-dev/steading/kubectl/project/manifest"
)

const (
	// annotationTested is set on the Secret of a Helm revision that has passed the smoke test.
	annotationTested = "steading.dev/proved"
	// The smoke test has its own tenant, so that it uses no other tenant's quota.
	smokeTenant, smokeTenantName = "steadingproof", "The proof of kubectl steading install"
	// The host name and the path at which the default runtime image serves requests.
	smokeHost, smokePath = "mcp", "/mcp"
)

// A smokeTest tests the platform with one small environment.
type smokeTest struct {
	Caller *client.Client
	*progress
	plan *plan
}

func (p smokeTest) step() step {
	return step{"Run a smoke test with a temporary environment", func(ctx context.Context) error {
		replicas := watchReplicas(p.Caller, platformPods, names.CrossplaneNamespace, names.SystemNamespace, names.GateNamespace)
		if err := replicas.during(ctx, p.run); err != nil {
			return fmt.Errorf("the platform is installed, but the smoke test failed: %w\n"+
				"The test environment remains until the next run. Inspect it with kubectl steading status -n %s, or pass --skip-proof to skip the test", err, names.TenantNamespace(smokeTenant))
		}
		return nil
	}}
}

func (p smokeTest) run(ctx context.Context) error {
	s := &runtimeSettings{}
	if err := settingsInto(p.Caller, s, "runtime")(ctx); err != nil {
		return err
	}
	if err := p.remove(ctx); err != nil {
		return err
	}
	e := p.environment(s)
	stop := follower{Caller: p.Caller, progress: p.progress}.follow(ctx, names.Environment(smokeTenant, e.Name), names.GateNamespace, names.SystemNamespace)
	defer stop()
	replicas := watchReplicas(p.Caller, "", names.Environment(smokeTenant, e.Name))
	if err := replicas.during(ctx, func(ctx context.Context) error { return p.start(ctx, e) }); err != nil {
		return err
	}
	if err := p.blocksPackets(ctx, e, s); err != nil {
		return err
	}
	if err := p.checkURLs(ctx, e, s); err != nil {
		return err
	}
	if err := p.remove(ctx); err != nil {
		return err
	}
	p.sayf("    ✓ the test environment is deleted")
	installed, err := helm.Last(ctx, p.Caller, p.plan.at.steading.Namespace, p.plan.at.steading.Name)
	if err != nil {
		return err
	}
	return installed.Annotate(ctx, p.Caller, annotationTested, "true")
}

// environment returns an Environment that runs the default image. Its name is random, since Let's Encrypt issues only five certificates a
// week for the same hostname.
func (p smokeTest) environment(s *runtimeSettings) *steading.Environment {
	e := &steading.Environment{
		ObjectMeta: metav1.ObjectMeta{Namespace: names.TenantNamespace(smokeTenant), Name: "t" + strings.ToLower(rand.Text()[:5])},
		Spec: steading.EnvironmentSpec{
			Type: steading.TypeRuntime, Version: "v" + p.plan.steading().Chart.Version, Runtime: &steading.Runtime{},
			Size: steading.MustResources("500m", "512Mi", "4Gi"),
		},
	}
	e.Annotations = map[string]string{names.AnnotationSkipFinalExport: "true"} // The environment has no data.
	switch {
	case s.PlatformCluster.Exposure == nil:
		e.Spec.Expose.Enabled = new(false)
	case s.Gate != nil && s.supportsLogin():
		// Require sign-in, but make one path public. That path verifies that requests reach the environment, without a user having to sign
		// in.
		e.Spec.Expose = steading.Expose{
			Services: []string{smokeHost}, Access: steading.AccessOwners,
			Routes: []steading.Route{{Host: smokeHost, Path: smokePath, Access: steading.AccessPublic}},
		}
	default: // Sign-in does not work on this platform.
		e.Spec.Expose.Access = steading.AccessPublic
	}
	return e
}

func (p smokeTest) start(ctx context.Context, e *steading.Environment) error {
	tenant := newTenant(smokeTenant, steading.TenantSpec{DisplayName: smokeTenantName, DeletionPolicy: steading.DeletionDelete})
	if err := createTenant(ctx, p.Caller, p.progress, tenant); err != nil {
		return err
	}
	err := p.await(ctx, "the environment", func(ctx context.Context) error {
		has, err := client.Get[steading.Environment](ctx, p.Caller, client.RefOf(e))
		if kerrors.IsNotFound(err) {
			return cmp.Or(markPermanent(p.Caller.Create(ctx, client.RefOf(e), manifest.Of(e))), errJustCreated)
		}
		if err != nil {
			return err
		}
		return unmet(has.Status.GetCondition(xpv2.TypeReady), has.Status.Message)
	})
	if err == nil {
		p.sayf("    ✓ the test environment is running")
	}
	return err
}

// checkURLs sends requests to the environment's URL and the login service from the local machine, as a developer's browser will.
func (p smokeTest) checkURLs(ctx context.Context, e *steading.Environment, s *runtimeSettings) error {
	if s.PlatformCluster.Exposure == nil {
		return nil
	}
	link, err := p.awaitLink(ctx, e, s.secure())
	if err != nil {
		return err
	}
	err = p.await(ctx, link, func(ctx context.Context) error {
		if err := visit(ctx, link+smokePath, `{"jsonrpc": "2.0", "id": 1, "method": "ping"}`, http.StatusOK); err != nil || !e.Spec.Expose.Access.NeedsLogin() {
			return err
		}
		return visit(ctx, link, "", http.StatusUnauthorized)
	})
	if err != nil {
		return err
	}
	if !e.Spec.Expose.Access.NeedsLogin() {
		p.sayf("    ✓ %s responds", link)
		return nil
	}
	p.sayf("    ✓ %s responds, and requires sign-in", link)
	if s.Gate.LoginURL == "" {
		return nil
	}
	// Expect 400, which the login service returns for a request without a return URL. This status distinguishes its response from one by
	// the ingress controller.
	err = p.await(ctx, s.Gate.LoginURL, func(ctx context.Context) error {
		return visit(ctx, s.Gate.LoginURL+httpproto.StartPath, "", http.StatusBadRequest)
	})
	if err == nil {
		p.sayf("    ✓ %s responds", s.Gate.LoginURL)
	}
	return err
}

func (p smokeTest) awaitLink(ctx context.Context, e *steading.Environment, certified bool) (link string, _ error) {
	err := p.await(ctx, "the environment's URL", func(ctx context.Context) error {
		has, err := client.Get[steading.Environment](ctx, p.Caller, client.RefOf(e))
		if err != nil {
			return err
		}
		link = has.Status.URL
		if err := unmet(has.Status.GetCondition(steading.ConditionExposed), ""); err != nil || !certified {
			return err
		}
		return unmet(has.Status.GetCondition(steading.ConditionCertificateReady), "")
	})
	return link, err
}

// visit sends a GET request, or a POST request if there is a body, and checks the status code.
func visit(ctx context.Context, link, body string, want int) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	method := http.MethodGet
	if body != "" {
		method = http.MethodPost
	}
	request, err := http.NewRequestWithContext(ctx, method, link, strings.NewReader(body))
	if err != nil {
		return finalError{err}
	}
	request.Header = http.Header{"Accept": {"application/json, text/event-stream"}, "Content-Type": {"application/json"}}
	response, err := credential.Transport.RoundTrip(request)
	if errors.As(err, new(*net.DNSError)) {
		return fmt.Errorf("this computer cannot resolve %s: create the zone's wildcard DNS record", request.URL.Hostname())
	}
	if err != nil {
		return err
	}
	_ = response.Body.Close() // Only the status code is needed.
	if response.StatusCode != want {
		return fmt.Errorf("%s responds with %s", link, response.Status)
	}
	return nil
}

// remove deletes the objects of this smoke test, or of an earlier one that was interrupted.
func (p smokeTest) remove(ctx context.Context) error {
	ref := tenants.Named(names.SystemNamespace, smokeTenant)
	has, err := client.Get[steading.Tenant](ctx, p.Caller, ref)
	if err != nil && !kerrors.IsNotFound(err) {
		return err
	}
	if err == nil && has.Spec.DisplayName != smokeTenantName {
		return fmt.Errorf("the tenant %s exists, and does not belong to the smoke test", smokeTenant)
	}
	return remove(ctx, p.Caller, p.progress, namespaces.Named("", probeNamespace), ref)
}
