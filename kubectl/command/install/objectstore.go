package install

import (
	"context"
	"crypto/rand"
	"errors"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/command/doctor"
)

// storeValues are the chart values of the built-in object store.
type storeValues struct {
	Enabled          *bool                      `json:"enabled,omitempty"`
	Size             string                     `json:"size,omitempty"`
	StorageClassName string                     `json:"storageClassName,omitempty"`
	EnforceSize      *bool                      `json:"enforceSize,omitempty"`
	MinFreePercent   int                        `json:"minFreePercent,omitempty"`
	URL              string                     `json:"url,omitempty"`
	IngressClassName string                     `json:"ingressClassName,omitempty"`
	GatewayRef       *steading.GatewayReference `json:"gatewayRef,omitempty"`
	ClusterIssuer    string                     `json:"clusterIssuer,omitempty"`

	InheritAnnotations *bool `json:"inheritAnnotations,omitempty"`
}

func (s storeValues) on() bool { return s.Enabled != nil && *s.Enabled }

// chooseStore enables or disables the object store in the values. Only a new platform gets it by default.
func (o *Install) chooseStore(ctx context.Context, v *values, p *plan) error {
	at, s, asked := p.at, &v.ObjectStore, o.Backups.ObjectStore
	wasOn := s.on()
	switch {
	case asked != nil && *asked != wasOn:
		s.Enabled = asked
	case asked == nil && !wasOn && p.given.ObjectStore.Enabled == nil && at.steading.Failed() && at.backups.ObjectStore != nil:
		s.Enabled = new(true) // The failed run has started the store, which may have received backups since.
	case asked != nil, s.Enabled != nil, !p.needsDefaults, v.Settings.Backup.on(), at.backups.on():
	case s.StorageClassName != "" || doctor.ProvisionsVolumes(ctx, o.Caller):
		s.Enabled = new(true)
	}
	switch {
	case !s.on() && at.backups.ObjectStore != nil && !v.Settings.Backup.on():
		return errors.New("without the object store, backups need a bucket: pass --bucket https://SERVER/BUCKET")
	case !s.on():
		return nil
	}
	if s.URL == "" && (!wasOn || p.needsDefaults) {
		placeStore(v)
	}
	if keys := keysSecret(v, at); keys != defaultKeysSecret { // The chart's default would replace the name in the live settings.
		v.Settings.Backup.KeysSecretRef.Name = keys
	}
	return p.fitStoreClaim(s)
}

// storeURL returns the default public URL of the object store, or "" without a zone.
func storeURL(s *runtimeSettings) string {
	if s.PlatformCluster.Exposure == nil {
		return ""
	}
	return zoneURL(s, "store")
}

// placeStore gives the object store a hostname in the environments' zone, with the same source of certificates as the environments.
func placeStore(v *values) {
	settings, s := &v.Settings.Runtime, &v.ObjectStore
	s.URL = storeURL(settings)
	s.ClusterIssuer = ""
	if s.URL == "" {
		return
	}
	ingress := settings.PlatformCluster.Exposure.Ingress
	s.IngressClassName, s.GatewayRef = ingress.ClassName, ingress.GatewayRef
	if c := settings.Certificates; c != nil && !ingress.WildcardCertificate {
		s.ClusterIssuer = c.IssuerRef.Name
	}
}

// storeSecrets returns a new credential for the object store, if it needs one. The stored objects do not depend on the credential.
func storeSecrets(v *values, at *cluster) []*corev1.Secret {
	if !v.ObjectStore.on() || at.secret(names.ObjectStore) != nil {
		return nil
	}
	return []*corev1.Secret{credentialSecret(names.ObjectStore, rand.Text(), rand.Text())}
}

// awaitStore waits until the object store is ready, and meanwhile prints why its pod or its volume is not.
func (o *Install) awaitStore(ctx context.Context) error {
	stop := follower{Caller: o.Caller, progress: o.progress}.follow(ctx, names.SystemNamespace)
	defer stop()
	return watchReplicas(o.Caller, names.ObjectStorePods, names.SystemNamespace).during(ctx, func(ctx context.Context) error {
		return o.progress.await(ctx, "the object store", o.checkStoreIsReady)
	})
}

func (o *Install) checkStoreIsReady(ctx context.Context) error {
	d, err := client.Get[appsv1.Deployment](ctx, o.Caller, deployments.Named(names.SystemNamespace, names.ObjectStore))
	if err != nil {
		return err
	}
	// While there are other replicas than the updated one, the ready replica may be the old one.
	if s := d.Status; s.ObservedGeneration < d.Generation || s.UpdatedReplicas == 0 || s.Replicas > s.UpdatedReplicas || s.ReadyReplicas == 0 {
		return errors.New("its pod is not ready")
	}
	return nil
}
