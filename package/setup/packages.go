package setup

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
)

const configurationKind = "Configuration"

// A Package is a Configuration, a Function or a Provider.
type Package struct {
	Kind string `json:"kind"`
	// Name is the name of the package's object, unless the package is already installed under another name.
	Name   string `json:"name"`
	Source string `json:"source"`
}

func (p Package) resource(suffix string) schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: "pkg.crossplane.io", Version: "v1", Resource: strings.ToLower(p.Kind) + suffix}
}

// shortName returns the last element of the package's repository, such as provider-runtime.
func (p Package) shortName() string { return path.Base(repositoryOf(p.Source)) }

func repositoryOf(source string) string {
	source, _, _ = strings.Cut(source, "@")
	folder, last := path.Split(source)
	last, _, _ = strings.Cut(last, ":")
	return folder + last
}

// adopt returns the planned packages, each with the name under which it is already installed, if any. It fails if the platform was
// installed from another registry, because applying the plan would then result in a second installation.
func (s Setup) adopt(ctx context.Context, planned []Package) ([]Package, error) {
	packages := slices.Clone(planned)
	for i, p := range packages {
		var installed *unstructured.UnstructuredList
		err := retryRequest(ctx, func() (err error) {
			installed, err = s.Client.Resource(p.resource("s")).List(ctx, metav1.ListOptions{})
			return err
		})
		if err != nil {
			return nil, fmt.Errorf("cannot list Crossplane's %ss: %w", p.Kind, err)
		}
		for _, o := range installed.Items {
			switch has, wants := repositoryOf(text(&o, "spec", "package")), repositoryOf(p.Source); {
			case has == wants:
				packages[i].Name = o.GetName()
			case p.Kind == configurationKind && path.Base(has) == path.Base(wants):
				return nil, fmt.Errorf("the platform was installed from %s, but this chart was built for %s. Use a chart that was built for the original registry",
					path.Dir(has), path.Dir(wants))
			}
		}
	}
	return packages, nil
}

func (s Setup) install(ctx context.Context, p Package, pullSecrets []string) error {
	s.Say("installing " + p.Source)
	spec := map[string]any{"package": p.Source}
	if len(pullSecrets) > 0 {
		var secrets []any
		for _, name := range pullSecrets {
			secrets = append(secrets, map[string]any{"name": name})
		}
		spec["packagePullSecrets"] = secrets
	}
	if err := s.apply(ctx, p.resource("s"), object(p.resource("s"), p.Kind, p.Name, spec)); err != nil {
		return fmt.Errorf("cannot install %s: %w", p.Source, err)
	}
	return nil
}

// unhealthy returns the reason why a package is not healthy, or "". It checks the revision too, because the package's conditions lag behind
// an upgrade.
func (s Setup) unhealthy(ctx context.Context, p Package) (string, error) {
	o, err := s.Client.Resource(p.resource("s")).Get(ctx, p.Name, metav1.GetOptions{})
	if err != nil {
		return "", err
	}
	if why := unmet(o, "Installed"); why != "" || text(o, "status", "currentIdentifier") != p.Source {
		return cmp.Or(why, "Crossplane has not fetched the package yet"), nil
	}
	revision, err := s.Client.Resource(p.resource("revisions")).Get(ctx, text(o, "status", "currentRevision"), metav1.GetOptions{})
	if err != nil {
		return "", err
	}
	why := unmet(revision, "RevisionHealthy")
	if p.Kind != configurationKind {
		why = cmp.Or(why, unmet(revision, "RuntimeHealthy"))
	}
	if strings.Contains(why, "package deployment") { // Replace Crossplane's message, which describes a failed hook.
		why = "its pods are not ready yet"
	}
	return cmp.Or(why, unmet(o, "Healthy")), nil
}

// touch annotates a package's current revision, so that Crossplane rereads the package's DeploymentRuntimeConfig. Crossplane does not watch
// a DeploymentRuntimeConfig that is selected by an ImageConfig.
func (s Setup) touch(ctx context.Context, p Package) error {
	if p.Kind == configurationKind {
		return nil
	}
	patch := fmt.Appendf(nil, `{"metadata": {"annotations": {"steading.dev/looked-at": "%d"}}}`, time.Now().Unix())
	err := retryRequest(ctx, func() error {
		o, err := s.Client.Resource(p.resource("s")).Get(ctx, p.Name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		_, err = s.Client.Resource(p.resource("revisions")).Patch(ctx, text(o, "status", "currentRevision"), types.MergePatchType, patch, metav1.PatchOptions{})
		return err
	})
	if err != nil {
		return fmt.Errorf("cannot pass the chart's values on to %s: %w", p.Name, err)
	}
	return nil
}

func (s Setup) notOffered(ctx context.Context) (string, error) {
	definitions := schema.GroupVersionResource{Group: "apiextensions.crossplane.io", Version: "v2", Resource: "compositeresourcedefinitions"}
	all, err := s.Client.Resource(definitions).List(ctx, metav1.ListOptions{})
	if err != nil {
		return "", err
	}
	for _, d := range all.Items {
		if why := unmet(&d, "Offered"); why != "" && text(&d, "spec", "group") == "steading.dev" {
			return d.GetName() + ": " + why, nil
		}
	}
	return "", nil
}

// unmet returns the reason why a condition is not true, or "" if it is true.
func unmet(o *unstructured.Unstructured, condition string) string {
	all, _, _ := unstructured.NestedSlice(o.Object, "status", "conditions")
	for _, one := range all {
		fields, _ := one.(map[string]any)
		c := &unstructured.Unstructured{Object: fields}
		switch {
		case text(c, "type") != condition:
		case text(c, "status") == "True":
			return ""
		default:
			return cmp.Or(text(c, "message"), text(c, "reason"), "not "+condition)
		}
	}
	return "it has no condition " + condition + " yet"
}
