// Package trustbundle provides the operator's CA bundle and proxy settings to the pods in an environment's namespace.
package trustbundle

import (
	"context"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/proxyenv"
)

// For returns the outbound settings for the pods of a tenant's environment on a context. It omits the proxy on a tenant's own cluster,
// because that cluster may be unable to reach the proxy.
func For(config v1alpha1.ProviderConfigSpec, tenant, context string) proxyenv.Settings {
	bundle := &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: names.TrustBundle(tenant)}}
	s := proxyenv.Settings{Outbound: config.Outbound, Source: corev1.VolumeSource{ConfigMap: bundle}}
	if context != steading.PlatformContext {
		s.Proxy = ""
	}
	return s
}

// Restricted returns the settings for pods that connect through an egress proxy, or s if egress is nil. Such pods get no proxy variables,
// because the egress proxy uses the operator's proxy for them.
func Restricted(s proxyenv.Settings, egress *v1alpha1.PodEgress) proxyenv.Settings {
	if egress == nil {
		return s
	}
	s.Proxy, s.Placeholders = "", egress.Placeholders
	s.CABundle = strings.TrimSpace(s.CABundle + "\n" + egress.CA)
	return s
}

// Provide writes the ConfigMap that the settings from [For] reference, if they include a CA. The ConfigMap is not part of the chart,
// because it would take up a third of each Helm record.
func Provide(ctx context.Context, deployer client.Client, namespace string, s proxyenv.Settings) error {
	if s.CABundle == "" {
		return nil
	}
	changes, err := ensure.Diff(ctx, deployer, &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: s.Source.ConfigMap.Name},
		Data:       map[string]string{proxyenv.Key: string(proxyenv.Bundle(s.CABundle))},
	})
	if err == nil && len(changes) > 0 {
		err = changes[0].Write(ctx, deployer)
	}
	return errors.Wrap(client.IgnoreAlreadyExists(err), "cannot create the CA bundle from spec.outbound")
}
