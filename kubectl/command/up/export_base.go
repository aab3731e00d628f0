package up

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
)

// Argo CD deletes a claim with these sync options only after a user has confirmed the deletion.
const annotationSyncOptions, confirmDeletion = "argocd.argoproj.io/sync-options", "Prune=confirm,Delete=confirm"

// Flux does not delete a claim with this annotation when its manifest is removed.
const annotationFluxPrune, keepWhenPruned = "kustomize.toolkit.fluxcd.io/prune", "disabled"

// base returns the claim that the export changes, as up changes the stored claim. That is the committed claim. For a new manifest, it is a
// claim with the settings of the environment on the cluster.
func (o *Export) base(ctx context.Context, p *project.Project, committed gitManifest) (*steading.Environment, error) {
	if committed.claim != nil {
		e := committed.claim.DeepCopy()
		e.UID = "committed" // The planner treats a claim without a UID as new.
		o.protectCommitted(e)
		return e, o.checkName(e)
	}
	e, err := o.stored(ctx, p)
	if err != nil {
		return nil, err
	}
	if omitted := keepOnlySettings(e); len(omitted) > 0 {
		terminal.Sayf(o.Err, "Note: the manifest omits %s of %s, which the plugin's commands continue to manage.", strings.Join(omitted, ", "), client.NameOf(e))
	}
	metav1.SetMetaDataAnnotation(&e.ObjectMeta, annotationSyncOptions, confirmDeletion)
	e.Annotations[annotationFluxPrune] = keepWhenPruned
	return e, nil
}

// protectCommitted protects a committed claim from Flux's prune if it is protected from Argo CD's. It keeps a value that the user has
// chosen. A check does not fail for the missing annotation, because the repository may not use Flux.
func (o *Export) protectCommitted(e *steading.Environment) {
	switch {
	case !strings.Contains(e.Annotations[annotationSyncOptions], "Prune="), metav1.HasAnnotation(e.ObjectMeta, annotationFluxPrune):
	case o.Check:
		terminal.Say(o.Err, "Note: Flux can prune this environment. To prevent that, run this command without --check, and commit the file.")
	default:
		e.Annotations[annotationFluxPrune] = keepWhenPruned
	}
}

func (o *Export) checkName(committed *steading.Environment) error {
	if o.Name == "" {
		return nil
	}
	name, err := client.ParseEnvironment(o.Name)
	if tenant := client.TenantOf(committed); err == nil && (name.Name != committed.Name || cmp.Or(name.Tenant, tenant) != tenant) {
		return fmt.Errorf("%s is the manifest of %s: choose another file for %s with -o", o.File, client.NameOf(committed), o.Name)
	}
	return err
}

// stored returns the environment on the cluster, or an empty one without a UID.
func (o *Export) stored(ctx context.Context, p *project.Project) (*steading.Environment, error) {
	if o.Offline {
		e, err := o.Caller.NewEnvironment(ctx, cmp.Or(o.Name, names.ComposeEnvironment(p.Name)))
		if err != nil && !strings.Contains(o.Name, "/") {
			return nil, fmt.Errorf("cannot determine the environment's tenant (%w): specify TENANT/NAME", err)
		}
		return e, err
	}
	e, err := project.Target{Project: p.Name, Folder: p.Folder, Name: o.Name}.Lookup(ctx, o.Caller)
	switch {
	case err != nil:
		return nil, fmt.Errorf("cannot read the environment's settings (%w): to start without them, specify TENANT/NAME and --offline", err)
	case e.UID == "":
	case o.Name == "" && e.Annotations[names.AnnotationProject] != p.Name:
		return nil, fmt.Errorf("%s exists, but does not come from this project: specify the environment's name", client.NameOf(e))
	default:
		terminal.Sayf(o.Err, "The manifest takes its settings from the environment %s.", client.NameOf(e))
	}
	return e, nil
}

// keepOnlySettings removes the status, the defaults and the state of daily use from a stored claim, because git would restore that state after
// each change. It returns the removed fields that the user may miss.
func keepOnlySettings(e *steading.Environment) (omitted []string) {
	maps.DeleteFunc(e.Annotations, func(key, _ string) bool {
		return !slices.Contains([]string{names.AnnotationComposeSources, names.AnnotationComposeVolumes, names.AnnotationProtected, names.AnnotationDefaultAccess}, key)
	})
	*e = steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: e.Name, UID: e.UID, Annotations: e.Annotations}, Spec: e.Spec}
	spec := &e.Spec
	for field, isSet := range map[string]bool{"spec.person": spec.Person != "", "spec.sharedWith": len(spec.SharedWith) > 0, "spec.expireAt": spec.ExpireAt != nil} {
		if isSet {
			omitted = append(omitted, field)
		}
	}
	spec.People = steading.People{}
	spec.ExpireAt = nil
	spec.From = nil
	spec.State = ""
	if enabled := spec.Expose.Enabled; enabled != nil && *enabled {
		spec.Expose.Enabled = nil
	}
	if slices.Equal(spec.Expose.Services, []string{"mcp"}) {
		spec.Expose.Services = nil
	}
	for i, s := range spec.Services {
		if slices.Contains(s.MountedVolumes(), names.ProjectVolume) { // The image does not contain the synced files, so --no-build must not keep it.
			spec.Services[i].Image = ""
		}
	}
	slices.Sort(omitted)
	return omitted
}
