package platform

import (
	"context"
	"crypto/rand"
	"fmt"
	"net"
	"path"
	"strconv"

	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/toolchain"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// PushStore pushes the object store's image, which the platform does not publish with its packages because the first example does not need
// it.
func (p *Platform) PushStore(ctx context.Context) (build.Artifact, error) {
	tools, err := local.BuildTools(ctx, p.logDetail, toolchain.S3)
	if err != nil {
		return build.Artifact{}, err
	}
	image, err := build.ProgramImage(path.Join(p.Registry.Host(), repository), build.Program{Name: build.StoreImage, File: tools.Path(toolchain.S3)})
	if err != nil {
		return build.Artifact{}, err
	}
	image.Tags = p.published.Chart.Tags
	return image, build.Push(ctx, image)
}

// ensureObjectStore deploys or updates the chart's object store, and configures provider-backup with it.
func (p *Platform) ensureObjectStore(ctx context.Context) error {
	p.logDetail("starting the object store for backups")
	image, err := p.PushStore(ctx)
	if err != nil {
		return err
	}
	if err := p.createStoreSecrets(ctx); err != nil {
		return err
	}
	// The volume shares the disk of a workstation, which is often fuller than a server's.
	values := fields{"enabled": true, "image": image.Pinned(), "enforceSize": true, "minFreePercent": 1}
	destination := fields{
		"endpoint": "http://" + net.JoinHostPort(names.ObjectStoreHost, strconv.Itoa(names.ObjectStorePort)),
		"bucket":   "backups", "credentialsSecretRef": fields{"name": names.ObjectStore},
	}
	if p.ingress != nil {
		values["url"] = "http://store.localhost:" + strconv.Itoa(p.ingress.port)
		values["ingressClassName"] = ingressClass
		destination["publicEndpoint"] = values["url"]
	}
	manifests, err := p.renderStore(values)
	if err != nil {
		return fmt.Errorf("cannot render the object store: %w", err)
	}
	if err := p.Plane.Deploy(ctx, manifests); err != nil {
		return err
	}
	return p.Plane.Apply(ctx, backupConfig(fields{"objectStore": destination}))
}

// createStoreSecrets generates the backup keys and the store's credential, unless they exist.
func (p *Platform) createStoreSecrets(ctx context.Context) error {
	keys, err := bundle.GenerateKeys()
	if err != nil {
		return err
	}
	credential := map[string][]byte{"accessKeyID": []byte(rand.Text()), "secretAccessKey": []byte(rand.Text())}
	for name, data := range map[string]map[string][]byte{BackupKeys: keys, names.ObjectStore: credential} {
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name}, Data: data}
		if err := p.Plane.Client().Create(ctx, secret); client.IgnoreAlreadyExists(err) != nil {
			return fmt.Errorf("cannot create the Secret %s: %w", name, err)
		}
	}
	return nil
}

// renderStore returns the store's manifests. Applying only these is much faster than an upgrade of the Helm release.
func (p *Platform) renderStore(values fields) ([]byte, error) {
	c, err := pullChart(p.published.Install.Tagged())
	if err != nil {
		return nil, err
	}
	all, err := chartutil.ToRenderValues(c, fields{"objectStore": values}, chartutil.ReleaseOptions{Name: "steading"}, nil)
	if err != nil {
		return nil, err
	}
	files, err := engine.Render(c, all)
	return []byte(files[c.Name()+"/templates/objectstore.yaml"]), err
}
