package install

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	utilversion "k8s.io/apimachinery/pkg/util/version"

	"github.com/steading-dev/steading/internal/crossplanechart"
	"github.com/steading-dev/steading/kubectl/command/install/helm"
)

const (
	publicRegistry = "ghcr.io/steading-dev"
	certManager    = "cert-manager"
	// labelPartOf, with the value partOf, marks the Helm releases that the install command created. The plugin upgrades and removes only
	// the prerequisite releases with this label.
	labelPartOf, partOf = "app.kubernetes.io/part-of", "steading"
	// labelOwnChart marks a Crossplane that was installed with --crossplane-chart. Its cluster may not reach the public chart, so only
	// that flag upgrades it.
	labelOwnChart = "steading.dev/own-chart"
)

// The charts that Steading needs.
var (
	crossplaneChart  = helm.Chart{Ref: "crossplane", Repository: "https://charts.crossplane.io/stable", Version: "2.4.3"}
	certManagerChart = helm.Chart{Ref: certManager, Repository: "https://charts.jetstack.io", Version: "v1.21.3"}
)

// Source specifies where the charts and packages come from. An empty field keeps the installed value.
type Source struct {
	// Plugin is the plugin's own version, which is the default of Version.
	Plugin                   string
	Registry, Version, Chart string
	PlainHTTP                bool
	// CrossplaneChart and CrossplaneValues apply only if the install command manages Crossplane.
	CrossplaneChart  string
	CrossplaneValues []string
	// RegistryConfig is the path of a docker config.json with a credential for the registry.
	RegistryConfig string

	// credential is the content of the pull Secret. It is nil without RegistryConfig.
	credential []byte
}

func installedByPlugin(r helm.Revision) bool { return r.Secret.Labels[labelPartOf] == partOf }

// registryOf returns the registry and path of a platform's artifacts.
func registryOf(v *values, installed helm.Revision) string {
	return cmp.Or(v.Registry, installed.ChartAnnotations["steading.dev/built-for"], publicRegistry)
}

func hostOf(registry string) string {
	host, _, _ := strings.Cut(registry, "/")
	return host
}

func (s *Source) choose(v *values, at *cluster) error {
	v.Packages.Install = true
	v.Registry = cmp.Or(strings.TrimSuffix(strings.TrimPrefix(s.Registry, "oci://"), "/"), v.Registry)
	if host, plain := hostOf(registryOf(v, at.steading)), &v.Settings.Runtime.InsecureRegistries; s.PlainHTTP && !slices.Contains(*plain, host) {
		*plain = append(*plain, host)
	}
	return s.useCredential(v, registryOf(v, at.steading))
}

// oldestChart is the lowest version of Steading's chart that accepts all values that install writes.
const oldestChart = "0.9.0-0"

// chart returns the location and version of Steading's chart.
func (s *Source) chart(ctx context.Context, h helm.CLI, v *values, installed helm.Revision) (c helm.Chart, err error) {
	registry := registryOf(v, installed)
	c = helm.Chart{Ref: s.Chart, PlainHTTP: slices.Contains(v.Settings.Runtime.InsecureRegistries, hostOf(registry))}
	switch {
	case c.Ref != "" && !strings.HasPrefix(c.Ref, "oci://"):
		c.Version, err = h.Version(ctx, c)
		return c, err
	case c.Ref != "":
	case strings.HasSuffix("."+hostOf(registry), ".docker.io"), installed.ChartAnnotations["steading.dev/flat"] == "true":
		c.Ref = "oci://" + registry + "/steading-chart"
	default:
		c.Ref = "oci://" + registry + "/charts/steading"
	}
	c.Version = strings.TrimPrefix(s.Version, "v")
	if c.Version == "" && released.MatchString(s.Plugin) && !older(s.Plugin, installed.Version) {
		c.Version = s.Plugin[1:]
	}
	c.Version = cmp.Or(c.Version, installed.Version)
	if c.Version == "" {
		return c, errors.New("this plugin is a development build, so no chart is published for it: run make install REGISTRY=... in the source repository, or pass --version")
	}
	return c, nil
}

// released matches the version of a release, but not a Go pseudo-version for a commit.
var released = regexp.MustCompile(`^v\d+\.\d+\.\d+(-[a-z]+\.?\d*)?$`)

// older reports whether version a is older than b. It returns false if either is not a semantic version.
func older(a, b string) bool {
	first, err := utilversion.ParseSemantic(a)
	second, err2 := utilversion.ParseSemantic(b)
	return err == nil && err2 == nil && first.LessThan(second)
}

// prerequisites returns the releases to install before Steading's. It skips components that were installed by other means.
func (s *Source) prerequisites(ctx context.Context, h helm.CLI, v *values, at *cluster) (all []helm.Release, _ error) {
	if at.managesCrossplane() {
		r, err := s.crossplane(ctx, h, at)
		if err != nil {
			return nil, err
		}
		all = append(all, r)
	} else if s.CrossplaneChart != "" || len(s.CrossplaneValues) > 0 {
		return nil, errors.New("this cluster's Crossplane was not installed by this command, so it is left unchanged: omit --crossplane-chart and --crossplane-values")
	}
	if v.Certificates.ACME != nil && (installedByPlugin(at.certManager) || !at.servesIssuers && !at.certManager.Exists()) {
		all = append(all, prerequisite(at.certManager, certManagerChart, `{"crds": {"enabled": true, "keep": false}}`))
	}
	return all, nil
}

func (at *cluster) managesCrossplane() bool {
	return installedByPlugin(at.crossplane) || len(at.crossplanes) == 0 && !at.crossplane.Exists()
}

func (s *Source) crossplane(ctx context.Context, h helm.CLI, at *cluster) (r helm.Release, err error) {
	first, err := json.Marshal(crossplanechart.For(len(at.linuxNodes())))
	if err != nil {
		return r, err
	}
	r = prerequisite(at.crossplane, crossplaneChart, string(first))
	if at.crossplane.Exists() && at.crossplane.Secret.Labels[labelOwnChart] != "" {
		r.Chart.Version = at.crossplane.Version
	}
	if s.CrossplaneChart != "" {
		r.Flags = append(r.Flags, "--labels", labelOwnChart+"=true")
		r.Chart = helm.Chart{Ref: s.CrossplaneChart}
		r.Chart.Version, err = h.Version(ctx, r.Chart)
		if err != nil {
			return r, err
		}
	}
	r.Values, err = mergeFiles(r.Values, s.CrossplaneValues...)
	// An earlier release has no node selectors. They alone justify a restart only if the cluster has other nodes, and the chart is at hand.
	hasChart := s.CrossplaneChart != "" || at.crossplane.Secret.Labels[labelOwnChart] == ""
	if err == nil && (r.NeedsApply() || hasChart && at.hasOtherOS()) {
		r.Values, err = withLinuxSelectors(r.Values)
	}
	return r, err
}

// withLinuxSelectors adds the node selectors to the values of Crossplane's chart. The given values take precedence.
func withLinuxSelectors(values []byte) ([]byte, error) {
	selectors, err := json.Marshal(crossplanechart.OnLinux())
	if err != nil {
		return nil, err
	}
	return jsonpatch.MergeMergePatches(selectors, values) // Unlike MergePatch, this keeps a null that removes a default of the chart.
}

// hasOtherOS reports whether a node runs an operating system other than Linux.
func (at *cluster) hasOtherOS() bool { return len(at.linuxNodes()) < len(at.nodes) }

// linuxNodes returns the nodes that can run Steading's pods.
func (at *cluster) linuxNodes() []corev1.Node {
	return slices.DeleteFunc(slices.Clone(at.nodes), func(n corev1.Node) bool {
		return cmp.Or(n.Labels[corev1.LabelOSStable], string(corev1.Linux)) != string(corev1.Linux)
	})
}

// prerequisite returns the desired release for a prerequisite chart. A new release gets firstValues. An existing release keeps its values,
// and is never downgraded to the chart's version.
func prerequisite(last helm.Revision, chart helm.Chart, firstValues string) helm.Release {
	r := helm.Release{Last: last, Chart: chart, Values: last.Values, Flags: []string{"--wait", "--labels", labelPartOf + "=" + partOf}}
	if !last.Exists() {
		r.Values = []byte(firstValues)
	}
	if older(chart.Version, last.Version) {
		r.Chart.Version = last.Version
	}
	return r
}

// describeRelease returns a description of the change that Helm will make.
func describeRelease(r helm.Release) string {
	name, from := r.Last.Name, cmp.Or(r.Chart.Repository, r.Chart.Ref)
	switch {
	case !r.Last.Exists():
		return fmt.Sprintf("Install %s %s from %s", name, r.Chart.Version, from)
	case r.Last.Unfinished():
		return fmt.Sprintf("Install %s %s from %s, replacing an unfinished Helm operation", name, r.Chart.Version, from)
	case older(r.Chart.Version, r.Last.Version):
		return fmt.Sprintf("Downgrade %s from %s to %s, using %s. Warning: the earlier version discards the fields that it does not have, "+
			"and may accept revoked sessions; read \"Rolling back\" in docs/operate/upgrade.md first", name, r.Last.Version, r.Chart.Version, from)
	case r.Last.Version != r.Chart.Version:
		return fmt.Sprintf("Update %s from %s to %s, using %s", name, r.Last.Version, r.Chart.Version, from)
	}
	return fmt.Sprintf("Apply %s %s again, with the values of this plan", name, r.Chart.Version)
}

// releaseStep returns the step that installs or upgrades a release.
func (o *Install) releaseStep(r helm.Release) step {
	return step{describeRelease(r), func(ctx context.Context) error {
		if err := o.tryRemainingPods(ctx); err != nil {
			return err
		}
		if r.Last.Unfinished() {
			if err := r.Last.MarkFailed(ctx, o.Caller); err != nil {
				return fmt.Errorf("cannot mark the unfinished Helm operation as failed: %w", err)
			}
		}
		stop := follower{Caller: o.Caller, progress: o.progress, idle: "waiting for Helm"}.follow(ctx, r.Last.Namespace)
		defer stop()
		if err := watchRelease(ctx, o.Caller, r).during(ctx, func(ctx context.Context) error { return o.Helm.Apply(ctx, r) }); err != nil {
			return fmt.Errorf("cannot install %s: %w", r.Last.Name, err)
		}
		return nil
	}}
}
