package install

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/crossplanechart"
	"github.com/steading-dev/steading/internal/shellword"
	"github.com/steading-dev/steading/internal/textfile"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

const (
	// annotationWayBack is set on the Secret of the Helm revision. It holds a [wayBack] as JSON, for an uninstall that has to be resumed.
	annotationWayBack = "steading.dev/saved-by-uninstall"
	// savedValuesHeader is the first line of the values that uninstall saves.
	savedValuesHeader = "# Saved by kubectl steading uninstall. With this line, install adds no defaults to these values."
	savedValuesName   = "steading-values"
)

var (
	exports          = client.NewRef("backup.steading.dev", "v1alpha1", "tenantexports")
	tenantComposites = client.Ref{Resource: steading.GroupVersion.WithResource("xtenants")}
)

// A wayBack holds the commands that install the same platform again, and restore its newest backups.
type wayBack struct {
	Directory string   `json:"directory"`
	Files     []string `json:"files"`
	Tenants   []string `json:"tenants"`
	Commands  []string `json:"commands"`
	// Notes are printed before the commands.
	Notes []string `json:"notes"`

	// contents holds the content of each file until it is written.
	contents [][]byte
}

// savedByUninstall reports whether a values file is the complete description of an earlier platform.
func savedByUninstall(file string) bool {
	info, err := os.Stat(file)                  //nolint:gosec // The user chooses the path.
	if err != nil || !info.Mode().IsRegular() { // A pipe can be read only once.
		return false
	}
	text, _ := textfile.Read(file) // mergeFiles reports an error.
	return bytes.HasPrefix(text, []byte(savedValuesHeader))
}

// saveSteps returns the step that saves what the next installation needs. If an earlier run has already deleted part of the platform, the
// files of that run are more complete, and there is no step.
func (o *Uninstall) saveSteps(ctx context.Context, at *cluster) ([]step, error) {
	if earlier := at.earlierWayBack(); earlier != nil {
		o.wayBack = earlier
		return nil, nil
	}
	keys := at.secret(keysSecret(&values{}, at))
	if !at.steading.Exists() && (keys == nil || at.configs[backupProvider].Spec == nil) {
		return nil, nil
	}
	w, err := o.planWayBack(ctx, at)
	if err != nil {
		return nil, fmt.Errorf("cannot collect the platform's settings: %w", err)
	}
	return []step{{"Save what the next installation needs to " + strings.Join(w.Files, ", "), func(ctx context.Context) error {
		err := w.save()
		if err != nil && keys != nil {
			return fmt.Errorf("cannot save the backup keys, so nothing was deleted: %w. Run the command in a writable directory", err)
		}
		if err != nil {
			terminal.Sayf(o.Err, "Warning: the platform's settings are not saved: %v", err)
			return nil
		}
		o.wayBack = w
		record, err := json.Marshal(w)
		if err != nil || !at.steading.Exists() {
			return err
		}
		return at.steading.Annotate(ctx, o.Caller, annotationWayBack, string(record))
	}}}, nil
}

// earlierWayBack returns the result of an interrupted run that has begun to delete the platform, if its files still exist.
func (at *cluster) earlierWayBack() *wayBack {
	w := &wayBack{}
	if json.Unmarshal([]byte(at.steading.Secret.Annotations[annotationWayBack]), w) != nil {
		return nil
	}
	var left []string
	for _, t := range at.savedTenants() {
		left = append(left, t.Metadata.Name)
	}
	begun := len(left) < len(w.Tenants) || at.runtime.RuntimeChart.Version == ""
	usedAgain := slices.ContainsFunc(left, func(name string) bool { return !slices.Contains(w.Tenants, name) })
	if !begun || usedAgain || slices.ContainsFunc(w.Files, func(file string) bool { return !exists(filepath.Join(w.Directory, file)) }) {
		return nil
	}
	return w
}

func (at *cluster) savedTenants() (all []*tenantManifest) {
	for _, t := range at.tenants {
		if t.Name != smokeTenant && t.DeletionTimestamp == nil {
			saved := newTenant(t.Name, t.Spec)
			saved.Metadata.Labels, saved.Metadata.Annotations = t.Labels, maps.Clone(t.Annotations)
			maps.DeleteFunc(saved.Metadata.Annotations, func(key, _ string) bool { return describesInstallation(key) })
			all = append(all, saved)
		}
	}
	return all
}

// describesInstallation reports whether a Tenant's annotation holds state that does not apply to the next installation.
func describesInstallation(annotation string) bool {
	domain, _, _ := strings.Cut(annotation, "/")
	return domain == "steading.dev" || strings.HasSuffix(domain, "crossplane.io") || annotation == corev1.LastAppliedConfigAnnotation
}

func (o *Uninstall) planWayBack(ctx context.Context, at *cluster) (*wayBack, error) {
	all, err := at.savedValues()
	if err != nil {
		return nil, err
	}
	_, v, err1 := edit(all, func(*values) error { return nil })
	valuesText, err2 := yaml.JSONToYAML(all)
	saved, err3 := at.savedSecrets(v, all)
	if err := errors.Join(err1, err2, err3); err != nil {
		return nil, err
	}
	w := &wayBack{}
	install := []string{"kubectl steading install", "--values " + w.add(savedValuesName, ".yaml", valuesText)}
	if saved.keys != nil || len(saved.others) > 0 {
		text, err := encodeSecrets(saved)
		if err != nil {
			return nil, err
		}
		file := w.add(keysSecret(v, at), ".yaml", text)
		install = append(install, "--backup-keys "+file)
		w.Notes = append(w.Notes, "Keep "+file+" out of git. It has the platform's keys and credentials, and no backup can be restored without it.")
	}
	if d := v.Settings.Backup.Destination; d.Bucket != "" {
		install = append(install, "--bucket "+shellword.QuoteIfNeeded(bucketURL(d)))
	}
	source, err := w.sourceFlags(at, v)
	if err != nil {
		return nil, err
	}
	w.Commands = []string{strings.Join(append(install, source...), " ")}
	if err := o.addTenants(ctx, at, w); err != nil {
		return nil, err
	}
	// Repeat the commands in the values file, because the terminal's output may be gone when they are needed.
	header := savedValuesHeader + "\n# To install the same platform again, run:\n#   " + strings.Join(w.Commands, "\n#   ") + "\n"
	w.contents[0] = slices.Concat([]byte(header), valuesText)
	return w, nil
}

// savedValues returns the release's values, with the live settings that an operator has set or changed without the chart. It omits the
// settings that the chart derives, such as the versions of images.
func (at *cluster) savedValues() ([]byte, error) {
	all, err := at.currentValues()
	if err != nil {
		return nil, err
	}
	for provider, config := range at.configs {
		all, err = replaceSettings(all, provider, config.handWritten())
		if err != nil {
			return nil, err
		}
	}
	if live := at.configs[backupProvider].Spec; at.steading.Unfinished() && live != nil { // The values may name a bucket that has no backups.
		all, err = replaceSettings(all, backupProvider, fields{"destination": live["destination"], "earlierDestinations": live["earlierDestinations"]})
		if err != nil {
			return nil, err
		}
	}
	all, _, err = edit(all, func(v *values) error {
		if registry := registryOf(v, at.steading); registry != publicRegistry {
			v.Registry = registry
		}
		if at.backups.ObjectStore != nil {
			v.ObjectStore.Enabled = new(true)
		}
		return nil
	})
	return all, err
}

// savedSecrets returns the backup keys, and the Secrets whose names occur in the values or in a Tenant. It omits the Secrets that the next
// installation or a controller creates again.
func (at *cluster) savedSecrets(v *values, values []byte) (saved savedSecrets, _ error) {
	tenants, err := json.Marshal(at.savedTenants())
	if err != nil {
		return saved, err
	}
	for _, s := range at.secrets {
		named := bytes.Contains(values, []byte(`"`+s.Name+`"`)) || bytes.Contains(tenants, []byte(`"`+s.Name+`"`))
		switch {
		case s.Name == keysSecret(v, at):
			saved.keys = &s
		case s.Name == names.ObjectStore, s.Name == registrySecret, s.Annotations["cert-manager.io/certificate-name"] != "":
		case named && len(s.Data) > 0:
			saved.others = append(saved.others, &s)
		}
	}
	return saved, nil
}

// sourceFlags returns the flags that select the same charts as before.
func (w *wayBack) sourceFlags(at *cluster, v *values) (flags []string, _ error) {
	if at.steading.Exists() {
		flags = append(flags, "--version "+shellword.QuoteIfNeeded(at.steading.Version))
	}
	if at.steading.ChartAnnotations["steading.dev/flat"] == "true" {
		flags = append(flags, "--chart "+shellword.QuoteIfNeeded("oci://"+registryOf(v, at.steading)+"/steading-chart"))
	}
	if s := findSecret(at.packageSecrets, registrySecret); s != nil {
		flags = append(flags, "--registry-config "+w.add(registrySecret, ".json", s.Data[corev1.DockerConfigJsonKey]))
	}
	if !installedByPlugin(at.crossplane) {
		return flags, nil
	}
	if at.crossplane.Secret.Labels[labelOwnChart] != "" {
		w.Notes = append(w.Notes, "Crossplane was installed from your own chart. To use that chart again, add --crossplane-chart to the first command.")
	}
	defaults, err1 := json.Marshal(crossplanechart.For(len(at.linuxNodes())))
	installed, err2 := withLinuxSelectors(at.crossplane.Values)
	if err := errors.Join(err1, err2); err != nil || jsonpatch.Equal(defaults, installed) {
		return flags, err
	}
	text, err := yaml.JSONToYAML(at.crossplane.Values)
	return append(flags, "--crossplane-values "+w.add("crossplane-values", ".yaml", text)), err
}

// addTenants adds the commands that create the tenants as they are now, and restore the environments of those that have backups. A backup
// also contains its Tenant, but with the members of that time.
func (o *Uninstall) addTenants(ctx context.Context, at *cluster, w *wayBack) error {
	all := at.savedTenants()
	if len(all) == 0 {
		return nil
	}
	backups, err1 := list[backupv1.TenantExport](ctx, o.Caller, exports)
	composites, err2 := list[object](ctx, o.Caller, tenantComposites)
	// Each backup belongs to the UID of a composite, so let the new Tenant read everything that this one can.
	for _, c := range composites {
		if i := slices.IndexFunc(all, func(t *tenantManifest) bool { return t.Metadata.Name == c.Labels["crossplane.io/claim-name"] }); i >= 0 {
			predecessors := at.tenant(all[i].Metadata.Name).Annotations[names.AnnotationAdoptFrom]
			metav1.SetMetaDataAnnotation(&all[i].Metadata, names.AnnotationAdoptFrom, bundles.AdoptFrom(string(c.UID), predecessors))
		}
	}
	manifests, err3 := encodeDocuments(all)
	if err := errors.Join(err1, err2, err3); err != nil {
		return err
	}
	file := w.add("steading-tenants", ".yaml", manifests)
	w.Commands = append(w.Commands, "kubectl apply -f "+file, "kubectl wait --for=condition=Ready --timeout=10m -f "+file)
	for _, t := range all {
		name := t.Metadata.Name
		w.Tenants = append(w.Tenants, name)
		if slices.ContainsFunc(backups, func(e backupv1.TenantExport) bool { return e.Namespace == names.TenantNamespace(name) && hasBundle(e) }) {
			w.Commands = append(w.Commands, "kubectl steading bundles import-tenant "+name)
		}
	}
	return nil
}

func hasBundle(e backupv1.TenantExport) bool {
	return slices.ContainsFunc(e.Status.Environments, func(of backupv1.EnvironmentExport) bool { return of.Phase == backupv1.Complete })
}

// add plans a new file, and returns its name.
func (w *wayBack) add(base, extension string, content []byte) string {
	name := newFileName(base, extension)
	w.Files = append(w.Files, name)
	w.contents = append(w.contents, content)
	return name
}

func (w *wayBack) save() (err error) {
	w.Directory, err = os.Getwd()
	if err != nil {
		return err
	}
	for i, name := range w.Files {
		if err := writeNew(name, w.contents[i]); err != nil {
			return err
		}
	}
	return nil
}

// print prints the commands. It does nothing if w is nil.
func (w *wayBack) print(out io.Writer) {
	if w == nil {
		return
	}
	for _, note := range w.Notes {
		terminal.Say(out, note)
	}
	terminal.Sayf(out, "To install the same platform again, with its newest backups, run in %s:", w.Directory)
	for _, command := range w.Commands {
		terminal.Say(out, "  "+command)
	}
}
