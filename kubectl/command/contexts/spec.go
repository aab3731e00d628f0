package contexts

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"net"
	"net/url"
	"strings"

	"k8s.io/client-go/rest"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// configure applies the kubeconfig, the flags and the cluster's ingress controller to a Context's spec.
func (o *Add) configure(ctx context.Context, cluster *client.Client, config *rest.Config, r *registration) error {
	spec := &r.claim.Spec
	platform, err := o.Caller.Config()
	if err != nil {
		return err
	}
	r.trust, err = readTrust(ctx, cluster, config)
	if err != nil {
		return err
	}
	r.account, err = findAccount(ctx, cluster, r.claim)
	if err != nil {
		return err
	}
	if err := o.setEndpoint(r, config.Host, platform.Host); err != nil {
		return err
	}
	if err := o.checkNotPlatform(ctx, cluster, r); err != nil {
		return err
	}
	spec.MaxEnvironments = cmp.Or(o.MaxEnvironments, spec.MaxEnvironments)
	return o.setExposure(ctx, cluster, spec)
}

// setEndpoint sets the Context's server and CA bundle. The parameter host is the kubeconfig's URL.
func (o *Add) setEndpoint(r *registration, host, platformURL string) error {
	spec := &r.claim.Spec
	otherCluster := spec.Server != "" && !r.keepsCluster() && spec.Server != cmp.Or(o.Server, host)
	switch {
	// A platform on this computer, as with make up, can reach a loopback address.
	case o.Server == "" && (spec.Server == "" || otherCluster) && isLoopback(host) && !isLoopback(platformURL):
		return fmt.Errorf("the platform cannot reach the kubeconfig's URL %s: pass the cluster's external URL, as in --server https://203.0.113.7:6443", host)
	case otherCluster:
		return otherClusterError(r.claim, cmp.Or(o.Server, host))
	}
	spec.Server = cmp.Or(o.Server, spec.Server, host)
	direct := spec.Server == host
	needed := r.trust.bundle(direct)
	extended := withCertificates(spec.CABundle, needed)
	switch {
	case bytes.Equal(extended, spec.CABundle):
	// An owner may have added the CA of a URL that this command does not connect to. A rebuilt cluster does not inherit that CA.
	case !direct && (r.keepsCluster() || r.account.bound):
		spec.CABundle = extended
	default:
		spec.CABundle = needed
	}
	return nil
}

// otherClusterError explains how to replace a Context's cluster. Environments are pinned to the Context's name, so a rebuilt cluster cannot
// get a new name.
func otherClusterError(claim *steading.Context, server string) error {
	patch := fmt.Sprintf(`{"spec": {"server": %q}}`, server)
	return fmt.Errorf("the Context already registers another cluster, at %s. To add a second cluster, choose another name. To replace a lost cluster, "+
		"repeat this command after you have run: kubectl patch -n %s context.%s/%s --type merge -p '%s'",
		claim.Spec.Server, claim.Namespace, steading.Group, claim.Name, strings.ReplaceAll(patch, "'", `\u0027`))
}

func isLoopback(server string) bool {
	u, err := url.Parse(server)
	if err != nil {
		return false
	}
	ip := net.ParseIP(u.Hostname())
	return u.Hostname() == "localhost" || ip.IsLoopback() || ip.IsUnspecified()
}

func (o *Add) setExposure(ctx context.Context, cluster *client.Client, spec *steading.ContextSpec) error {
	var current *runtimev1.Exposure
	if spec.Ingress != nil {
		current = &runtimev1.Exposure{Zone: spec.Zone, Ingress: *spec.Ingress}
	}
	x, description, err := o.Addresses.Detect(ctx, cluster, current)
	switch {
	case err != nil:
		return err
	case x != nil:
		x.Ingress.WildcardCertificate = *cmp.Or(o.WildcardCertificate, &x.Ingress.WildcardCertificate)
		spec.Zone, spec.Ingress = x.Zone, &x.Ingress
	case o.WildcardCertificate != nil:
		return terminal.UsageError("--wildcard-certificate needs --zone")
	}
	for _, line := range description {
		terminal.Say(o.Err, line)
	}
	return nil
}
