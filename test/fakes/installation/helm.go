package installation

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/releaseutil"
	"helm.sh/helm/v3/pkg/storage"
	"helm.sh/helm/v3/pkg/storage/driver"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/package/setup"
)

const steadingRelease = "steading"

var (
	about      = Key{configMaps, names.SystemNamespace, names.About}
	crossplane = Key{"deployments.apps", names.CrossplaneNamespace, "crossplane"}
)

// Helm implements the commands template, upgrade and uninstall for a cluster.
type Helm struct {
	*Cluster
	// Chart is Steading's chart. It is used for every version. All other charts are empty.
	Chart *chart.Chart
}

// Exec runs a command line of Helm.
func (h Helm) Exec(ctx context.Context, input []byte, args ...string) ([]byte, error) {
	flag := func(name string) string { return args[slices.Index(args, name)+1] }
	if args[0] == "uninstall" {
		return nil, h.uninstall(args[1])
	}
	r := &release.Release{
		Name: args[1], Namespace: flag("--namespace"), Info: &release.Info{Status: release.StatusPendingUpgrade},
		Chart: &chart.Chart{Metadata: &chart.Metadata{Version: flag("--version")}},
	}
	if args[0] == "upgrade" {
		r.Name = flag("--install")
	}
	if key, value, ok := strings.Cut(flag("--labels"), "="); ok {
		r.Labels = map[string]string{key: value}
	}
	if err := json.Unmarshal(input, &r.Config); err != nil {
		return nil, err
	}
	manifests, err := h.render(r)
	if err != nil || args[0] == "template" {
		return []byte(manifests), err
	}
	return nil, h.upgrade(ctx, r, manifests)
}

// render validates the values, and renders the templates of the hook and of the object store.
func (h Helm) render(r *release.Release) (manifests string, _ error) {
	if r.Name != steadingRelease {
		return "", nil
	}
	c := *h.Chart
	c.Templates = slices.DeleteFunc(slices.Clone(c.Templates), func(f *chart.File) bool {
		return path.Ext(f.Name) != ".tpl" && !slices.Contains([]string{"setup.yaml", "objectstore.yaml"}, path.Base(f.Name))
	})
	all, err := chartutil.ToRenderValues(&c, r.Config, chartutil.ReleaseOptions{Name: r.Name, Namespace: r.Namespace}, nil)
	if err != nil {
		return "", err
	}
	files, err := engine.Render(&c, all)
	return strings.Join(slices.Collect(maps.Values(files)), "\n---\n"), err
}

// history returns Helm's storage, and the revisions of a release from the oldest to the newest.
func (h Helm) history(name string) (*storage.Storage, []*release.Release) {
	releases := storage.Init(driver.NewSecrets(corev1client.NewForConfigOrDie(h.configOf(platform)).Secrets(names.CrossplaneNamespace)))
	all, err := releases.History(name)
	if !errors.Is(err, driver.ErrReleaseNotFound) {
		h.must(err)
	}
	releaseutil.SortByRevision(all)
	return releases, all
}

// Values returns the values of the newest revision of Steading's release.
func (h Helm) Values() map[string]any {
	_, all := h.history(steadingRelease)
	return all[len(all)-1].Config
}

func (h Helm) upgrade(ctx context.Context, r *release.Release, manifests string) error {
	h.Put(Key{namespaces, "", r.Namespace}, "{}")
	releases, earlier := h.history(r.Name)
	r.Version = 1
	if len(earlier) > 0 {
		last := earlier[len(earlier)-1]
		if last.Info.Status.IsPending() {
			return errors.New("another operation (install/upgrade/rollback) is in progress")
		}
		r.Version = last.Version + 1
	}
	if err := releases.Create(r); err != nil {
		return err
	}
	var plan setup.Plan
	for _, phase := range []func() error{
		func() error { return h.applyManifests(r.Name, manifests, &plan) },
		func() error { return h.runHook(ctx, plan) },
		func() error { return nil },
	} {
		i, err := h.interrupted(), context.Canceled
		if i != nil && i.Killed {
			return err
		}
		if i == nil {
			err = phase()
		}
		if err != nil {
			r.Info.Status = release.StatusFailed
			return cmp.Or(releases.Update(r), err)
		}
	}
	for _, e := range earlier {
		if e.Info.Status == release.StatusDeployed {
			e.Info.Status = release.StatusSuperseded
			h.must(releases.Update(e))
		}
	}
	r.Info.Status = release.StatusDeployed
	return releases.Update(r)
}

// applyManifests creates the objects of a release that the plugin reads, and extracts the plan of the hook.
func (h Helm) applyManifests(name, manifests string, plan *setup.Plan) error {
	if name != steadingRelease {
		h.Put(crossplane, "metadata: {labels: {app: crossplane}}")
		return nil
	}
	h.Put(Key{namespaces, "", names.SystemNamespace}, "metadata: {labels: {app.kubernetes.io/part-of: steading}}")
	h.Put(about, "{}")
	h.Delete(storeDeployment)
	for _, manifest := range releaseutil.SplitManifests(manifests) {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(manifest), &o.Object); err != nil {
			return err
		}
		switch o.GetKind() {
		case "Deployment":
			h.Put(storeDeployment, "{}")
		case "PersistentVolumeClaim":
			size := []string{"spec", "resources", "requests", "storage"}
			h.Put(StoreClaim, manifest)
			if has := text(h.Get(StoreClaim), size...); has != text(o, size...) {
				return fmt.Errorf("the claim has the size %s, and its StorageClass does not support resizing", has)
			}
		case "ConfigMap":
			if err := json.Unmarshal([]byte(text(o, "data", "plan.json")), plan); err != nil {
				return err
			}
		}
	}
	return nil
}

// runHook creates the packages, and lets the real hook apply the settings.
func (h Helm) runHook(ctx context.Context, plan setup.Plan) error {
	for _, p := range plan.Packages {
		h.Put(Key{strings.ToLower(p.Kind) + "s.pkg.crossplane.io", "", p.Name}, "spec: {package: '"+p.Source+"'}")
	}
	for _, s := range plan.Settings {
		if store, ok := s.Given["objectStore"].(map[string]any); ok {
			store["endpoint"] = h.storeURL
			delete(store, "publicEndpoint")
		}
	}
	return setup.Setup{Client: dynamic.NewForConfigOrDie(h.configOf(platform)), Say: func(string) {}}.Run(ctx, setup.Plan{Settings: plan.Settings})
}

func (h Helm) uninstall(name string) error {
	if h.interrupted() != nil {
		return context.Canceled
	}
	installed := []Key{crossplane}
	if name == steadingRelease {
		installed = []Key{about, storeDeployment}
	}
	for _, k := range installed {
		h.Delete(k)
	}
	releases, all := h.history(name)
	for _, r := range all {
		if _, err := releases.Delete(name, r.Version); err != nil {
			return err
		}
	}
	return nil
}
