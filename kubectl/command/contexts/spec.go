package contexts

import (
	"bytes"
	"cmp"
	"context"
	"errors"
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
func (o *Add) configure(ctx context.Context, cluster *client.Client, r *registration) error {
	spec := &r.claim.Spec
	platform, err := o.Caller.Config()
	if err != nil {
		return err
	}
	config, err := cluster.Config()
	if errors.Is(err, client.ErrNoCluster) {
		return fmt.Errorf("the kubeconfig %s is empty, or has no current context: check the file, or select a context with --from-context", o.Kubeconfig)
	}
	if err != nil {
		return fmt.Errorf("cannot select the cluster to register: %w", err)
	}
	if err := o.setEndpoint(r.claim, config, platform.Host); err != nil {
		return err
	}
	switch administrator, err := cluster.May(ctx, "*", client.NewRef("*", "", "*")); {
	case err != nil:
		return fmt.Errorf("cannot use the cluster at %s; check that kubectl works with its kubeconfig: %w", config.Host, err)
	case !administrator:
		return fmt.Errorf("you are not an administrator of the cluster at %s: use an administrator's kubeconfig", config.Host)
	}
	if err := o.checkNotPlatform(ctx, cluster, r); err != nil {
		return err
	}
	spec.MaxEnvironments = cmp.Or(o.MaxEnvironments, spec.MaxEnvironments)
	return o.setExposure(ctx, cluster, spec)
}

func (o *Add) setEndpoint(claim *steading.Context, config *rest.Config, platformURL string) error {
	spec := &claim.Spec
	if err := rest.LoadTLSFiles(config); err != nil {
		return fmt.Errorf("cannot read a file that the kubeconfig refers to: %w", err)
	}
	sameCA := bytes.Contains(spec.CABundle, bytes.TrimSpace(config.CAData))
	otherCluster := spec.Server != "" && !sameCA && spec.Server != cmp.Or(o.Server, config.Host)
	switch {
	case len(config.CAData) == 0:
		return errors.New("the kubeconfig has no CA certificate, which the platform needs to verify the cluster: set its certificate-authority")
	// A platform on this computer, as with make up, can reach a loopback address.
	case o.Server == "" && (spec.Server == "" || otherCluster) && isLoopback(config.Host) && !isLoopback(platformURL):
		return fmt.Errorf("the platform cannot reach the kubeconfig's URL %s: pass the cluster's external URL, as in --server https://203.0.113.7:6443", config.Host)
	case otherCluster:
		return otherClusterError(claim, cmp.Or(o.Server, config.Host))
	}
	spec.Server = cmp.Or(o.Server, spec.Server, config.Host)
	if !sameCA {
		spec.CABundle = config.CAData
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
	terminal.Say(o.Err, "URLs: "+description)
	return nil
}
