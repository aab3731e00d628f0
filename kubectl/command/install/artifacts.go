package install

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/yamlstream"
	"github.com/steading-dev/steading/kubectl/command/install/dryrun"
)

// components lists the component charts that are published with Steading.
var components = []string{"postgres"}

// An artifact is an image, a package or a chart that the cluster will pull.
type artifact struct {
	// ref is the OCI reference. It has no tag if any version is acceptable.
	ref string
	// namespace and secrets name the pull Secrets that the cluster will use.
	namespace string
	secrets   []string
	// byNodes is true for an image that nodes must pull with their own credentials. Pods that run such an image get none of the platform's
	// pull Secrets, because tenants could read those Secrets.
	byNodes bool
	// optional is true if the platform works without the artifact.
	optional bool
	// agent is true for the image of Steading's agent.
	agent bool
}

// A renderedRelease holds the manifests that Helm will apply.
type renderedRelease struct {
	namespace string
	manifests []byte
}

// render runs Helm to fetch the charts and validate the values, so that a mistake is found before the cluster is changed.
func (o *Install) render(ctx context.Context, p *plan) (all []renderedRelease, _ error) {
	for _, r := range p.releases {
		if !r.NeedsApply() {
			continue
		}
		manifests, err := o.Helm.Render(ctx, r, p.at.kubernetes, p.at.optionalAPIs...)
		if err != nil {
			return nil, fmt.Errorf("cannot use the chart %s, so nothing was changed: %w%s", r.Chart.Ref, err, o.Source.credentialHint(p.values))
		}
		all = append(all, renderedRelease{namespace: r.Last.Namespace, manifests: manifests})
	}
	return all, nil
}

// A renderedObject holds the relevant fields of a rendered manifest: a workload such as a Deployment, or the ConfigMap of the chart's setup
// hook.
type renderedObject struct {
	metav1.TypeMeta `json:",inline"`
	Metadata        metav1.ObjectMeta `json:"metadata"`
	Data            struct {
		Plan string `json:"plan.json"`
	} `json:"data"`
	Spec json.RawMessage `json:"spec"`
}

func (r renderedRelease) objects() ([]renderedObject, error) {
	return yamlstream.Decode[renderedObject](r.manifests)
}

func (o renderedObject) isWorkload() bool {
	return slices.Contains([]string{"Deployment", "DaemonSet", "StatefulSet", "Job"}, o.Kind)
}

// workload returns the object as a workload. namespace applies if the manifest names none.
func (o renderedObject) workload(namespace string) dryrun.Workload {
	return dryrun.Workload{TypeMeta: o.TypeMeta, Metadata: o.Metadata, Spec: o.Spec}.In(cmp.Or(o.Metadata.Namespace, namespace))
}

// artifacts returns the images, packages and charts that the release needs. It reads them from the rendered manifests, so that they are
// correct for every chart version and for all values.
func (r renderedRelease) artifacts() (all []artifact, _ error) {
	objects, err := r.objects()
	if err != nil {
		return nil, err
	}
	var plan, setupImage string
	for _, o := range objects {
		images, err := o.images(r.namespace)
		if err != nil {
			return nil, err
		}
		all = append(all, images...)
		if o.Metadata.Name != setup {
			continue
		}
		plan = cmp.Or(o.Data.Plan, plan)
		if len(images) > 0 {
			setupImage = images[0].ref
		}
	}
	if plan == "" || setupImage == "" {
		return all, nil
	}
	planned, err := plannedArtifacts(plan, setupImage)
	return append(all, planned...), err
}

func (o renderedObject) images(namespace string) (all []artifact, _ error) {
	if !o.isWorkload() {
		return nil, nil
	}
	w := o.workload(namespace)
	template, err := w.Template()
	if err != nil {
		return nil, err
	}
	pod := template.Spec
	for _, c := range slices.Concat(pod.Containers, pod.InitContainers) {
		a := artifact{ref: c.Image, namespace: w.Metadata.Namespace}
		for _, s := range pod.ImagePullSecrets {
			a.secrets = append(a.secrets, s.Name)
		}
		all = append(all, a)
	}
	return all, nil
}

// A setupPlan duplicates part of the plan type of the chart's hook, because importing that package would make the plugin larger.
type setupPlan struct {
	Packages []struct {
		Source string `json:"source"`
	} `json:"packages"`
	PullSecrets []string `json:"pullSecrets"`
	Settings    []struct {
		Provider string          `json:"provider"`
		Defaults plannedSettings `json:"defaults"`
		Given    plannedSettings `json:"given"`
	} `json:"settings"`
}

// plannedSettings holds the settings of provider-runtime, or those of provider-backup if UnitImage is set.
type plannedSettings struct {
	runtimev1.ProviderConfigSpec
	UnitImage string `json:"unitImage"`
}

// plannedArtifacts returns the packages that the hook installs, and the artifacts that the providers' settings name.
func plannedArtifacts(text, setupImage string) (all []artifact, _ error) {
	var plan setupPlan
	if err := json.Unmarshal([]byte(text), &plan); err != nil {
		return nil, err
	}
	// Crossplane rewrites the packages' sources to the registry of the hook's image.
	registry := path.Dir(setupImage)
	_, version, _ := strings.Cut(path.Base(setupImage), ":")
	for _, p := range plan.Packages {
		all = append(all, artifact{ref: registry + "/" + path.Base(p.Source), namespace: names.CrossplaneNamespace, secrets: plan.PullSecrets})
	}
	var defaults, given, backup plannedSettings
	for _, s := range plan.Settings {
		switch s.Provider {
		case "runtime":
			defaults, given = s.Defaults, s.Given
		case "backup":
			backup = s.Given
		}
	}
	chart := cmp.Or(given.RuntimeChart, defaults.RuntimeChart)
	byProvider := artifact{ref: chart.Repository + ":" + chart.Version, namespace: names.SystemNamespace}
	if ref := given.PullSecretRef; ref != nil && ref.Name != "" {
		byProvider.secrets = []string{ref.Name}
	}
	all = append(all, byProvider,
		artifact{byNodes: true, ref: cmp.Or(given.CanonicalImage, defaults.CanonicalImage) + ":" + version},
		artifact{byNodes: true, agent: true, ref: cmp.Or(given.AgentImage, registry+"/agent") + ":" + chart.Version},
		artifact{byNodes: true, ref: cmp.Or(backup.UnitImage, names.UnitImage(chart.Repository, chart.Version))})
	gate := cmp.Or(given.Gate, &runtimev1.GateSettings{})
	all = append(all, gateArtifacts(cmp.Or(gate.Image, names.GateImage(chart.Repository, chart.Version)), byProvider.secrets)...)
	if given.Components != nil || len(defaults.Components) == 0 {
		return all, nil
	}
	for _, name := range components {
		all = append(all, artifact{ref: defaults.Components[0].Prefix + "/" + name, namespace: byProvider.namespace, secrets: byProvider.secrets, optional: true})
	}
	return all, nil
}

// gateArtifacts returns the gate's image as an artifact that the platform's cluster pulls. If that pull uses pull Secrets, it adds a second
// artifact for tenants' clusters, which pull the image without Secrets.
func gateArtifacts(image string, pullSecrets []string) []artifact {
	all := []artifact{{ref: image, namespace: names.SystemNamespace, secrets: pullSecrets}}
	if len(pullSecrets) > 0 {
		all = append(all, artifact{ref: image, byNodes: true, optional: true})
	}
	return all
}
