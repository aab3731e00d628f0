package install

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/install/helm"
)

// Uninstall holds the options of the uninstall command.
type Uninstall struct {
	terminal.Streams
	Caller      *client.Client
	Helm        helm.CLI
	DryRun, Yes bool

	progress *progress
	// wayBack holds the commands that install the platform again. It is nil until their files are saved.
	wayBack *wayBack
}

var (
	workloads = client.NewRef("engine.steading.dev", "v1alpha1", "workloads")
	// accounts refers to the Accounts. They must be deleted before their CRD, or the RBAC roles that they own would be left behind.
	accounts = client.NewRef("runtime.steading.dev", "v1alpha1", "accounts")
	// ownNamespaces selects the namespaces of Steading's chart. helm uninstall leaves them in place, so that it never deletes a claim.
	ownNamespaces = selected(namespaces, labelPartOf+"="+partOf, "")
	// providerNamespaces selects the namespaces that Steading's providers have created. It excludes the namespaces of environments.
	// Uninstall requires that this platform has no environments, so such a namespace could only belong to another platform.
	providerNamespaces = selected(namespaces, names.LabelManagedBy+" in ("+names.ManagedBy+",steading-gate),!"+names.LabelEnvironment, "")
)

// Run removes the platform, in an order that lets the providers clean up before they are removed.
func (o *Uninstall) Run(ctx context.Context) error {
	o.progress = &progress{out: o.Err, timeout: o.Helm.Timeout}
	at, err := readCluster(ctx, o.Caller)
	if err != nil {
		return err
	}
	if err := o.checkNoEnvironments(ctx); err != nil {
		return err
	}
	steps, err := o.steps(ctx, at)
	if err != nil {
		return err
	}
	if len(steps) == 0 {
		terminal.Say(o.Out, "Steading is not installed on the cluster at "+at.config.Host+".")
		return nil
	}
	if err := present(o.Out, terminal.Rows{{"Cluster", at.String()}, {"Backups", at.describeKeptBackups()}}, steps); err != nil || o.DryRun {
		return err
	}
	if err := o.Helm.Find(); err != nil {
		return err
	}
	if err := confirm(ctx, o.Streams, o.Yes); err != nil {
		return err
	}
	if err := o.checkNoEnvironments(ctx); err != nil { // Check again: time may have passed at the prompt.
		return err
	}
	if err := o.progress.run(ctx, steps); err != nil {
		o.wayBack.print(o.Out) // A later run may find too little of the platform to print the commands.
		return err
	}
	terminal.Say(o.Out, "Steading is uninstalled.")
	o.wayBack.print(o.Out)
	if !at.steading.Exists() && o.wayBack == nil {
		terminal.Sayf(o.Out, "If an earlier run has saved a file %s-DATE.yaml, its first lines have the commands that bring the platform back.", savedValuesName)
	}
	if v := at.storeVolume(); v != nil {
		terminal.Sayf(o.Out, "The object store's backups stay in the volume %s. To delete them for good:", v.Name)
		terminal.Sayf(o.Out, `  kubectl patch persistentvolume %s -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'`, v.Name)
	}
	return nil
}

func (at *cluster) describeKeptBackups() string {
	var places []string
	for _, d := range append([]backupv1.Destination{at.backups.Destination}, at.backups.EarlierDestinations...) {
		if d.Bucket != "" {
			places = append(places, describeBucket(d))
		}
	}
	if len(at.backups.Tenants) > 0 {
		places = append(places, "the tenants' own buckets")
	}
	if v := at.storeVolume(); v != nil {
		places = append(places, "the object store's volume "+v.Name)
	}
	if len(places) == 0 {
		return "the platform has no bucket and no volume with backups"
	}
	return "stay in " + strings.Join(places, ", and in ")
}

// checkNoEnvironments returns an error if any environment or workload that may contain user data still exists.
func (o *Uninstall) checkNoEnvironments(ctx context.Context) error {
	environments, err1 := list[object](ctx, o.Caller, client.Ref{Resource: client.Environments})
	onMachines, err2 := list[object](ctx, o.Caller, selected(workloads, "!"+names.LabelTenant, ""))
	var commands []string
	for _, e := range environments {
		if tenant := client.TenantOf(&e); tenant != smokeTenant {
			commands = append(commands, "  kubectl steading delete "+tenant+"/"+e.Name)
		}
	}
	for _, w := range onMachines {
		commands = append(commands, "  kubectl delete "+workloads.Resource.GroupResource().String()+" "+w.Name+" -n "+w.Namespace)
	}
	if len(commands) > 0 {
		return errors.New("environments exist, so nothing was changed. Delete them first, which deletes their data:\n" + strings.Join(commands, "\n"))
	}
	return errors.Join(err1, err2)
}

func (o *Uninstall) steps(ctx context.Context, at *cluster) (steps []step, _ error) {
	ours, others, err1 := o.packages(ctx)
	left, err2 := list[object](ctx, o.Caller, ownNamespaces)
	if err := errors.Join(err1, err2); err != nil {
		return nil, err
	}
	steps, err := o.saveSteps(ctx, at)
	if err != nil {
		return nil, err
	}
	if len(ours) > 0 {
		steps = append(steps,
			step{describeTenants(at), o.removeClaims},
			step{"Delete the settings and the packages, which also deletes the usage records", func(ctx context.Context) error { return o.removePackages(ctx, ours) }})
	}
	if at.steading.Exists() || len(left) > 0 {
		steps = append(steps, keepVolumeSteps(o.Caller, at)...)
		steps = append(steps, step{"Uninstall the chart, and delete its namespaces with their Secrets", func(ctx context.Context) error { return o.removeChart(ctx, at) }})
	}
	more, err := o.prerequisiteSteps(ctx, at, others)
	return append(steps, more...), err
}

func describeTenants(at *cluster) string {
	if len(at.tenants) == 0 {
		return "Delete the namespaces that the platform created"
	}
	var all []string
	for _, t := range at.tenants {
		all = append(all, t.Name)
	}
	return "Delete the tenants " + strings.Join(all, ", ") + ", with their Secrets, Contexts and RunnerPools"
}

// removeAll deletes all objects of the given kinds, and then waits until they are gone.
func (o *Uninstall) removeAll(ctx context.Context, kinds ...client.Ref) error {
	var refs []client.Ref
	for _, kind := range kinds {
		all, err := list[object](ctx, o.Caller, kind)
		if err != nil {
			return err
		}
		refs = append(refs, refsOf(kind, all)...)
	}
	return remove(ctx, o.Caller, o.progress, refs...)
}

func (o *Uninstall) removeClaims(ctx context.Context) error {
	var machines []client.Ref
	for _, resource := range []string{"executions", "imagebuilds", "rawoperations", "enginegroups", "enginenodes"} {
		machines = append(machines, client.NewRef(workloads.Resource.Group, "v1alpha1", resource))
	}
	for _, kinds := range [][]client.Ref{{{Resource: client.RunnerPools}, {Resource: client.Contexts}}, {tenants, accounts}, machines, {providerNamespaces}} {
		if err := o.removeAll(ctx, kinds...); err != nil {
			return err
		}
	}
	return nil
}

// packageKinds lists the Crossplane package resources, which are read in this order and removed in reverse order. Functions are read first
// because the name function-steading is unique to Steading. Its registry then distinguishes Steading's providers from other providers with
// the same names.
var packageKinds = []string{"functions", "providers", "configurations"}

// packages returns Steading's Crossplane packages, and the number of other packages.
func (o *Uninstall) packages(ctx context.Context) (ours []client.Ref, others int, _ error) {
	type installed struct {
		Metadata metav1.ObjectMeta `json:"metadata"`
		Spec     struct {
			Package string `json:"package"`
		} `json:"spec"`
	}
	var registries []string
	for _, resource := range packageKinds {
		ref := client.NewRef("pkg.crossplane.io", "v1", resource)
		ref.Foreground = true
		all, err := list[installed](ctx, o.Caller, ref)
		if err != nil {
			return nil, 0, err
		}
		for _, p := range all {
			registry, name := path.Split(p.Spec.Package)
			name = name[:strings.IndexAny(name+":", ":@")]
			if name == function {
				registries = append(registries, registry)
			}
			if name != "configuration-steading" && (!slices.Contains(processes, name) || !slices.Contains(registries, registry)) {
				others++
				continue
			}
			ours = append(ours, ref.Named("", p.Metadata.Name))
		}
	}
	return ours, others, nil
}

func (o *Uninstall) removePackages(ctx context.Context, packages []client.Ref) error {
	if err := o.removeHook(ctx); err != nil {
		return err
	}
	if err := o.removeAll(ctx, configsOf("runtime"), configsOf("forgejo"), configsOf("engine"), configsOf("backup")); err != nil {
		return err
	}
	for _, resource := range slices.Backward(packageKinds) {
		alike := slices.DeleteFunc(slices.Clone(packages), func(ref client.Ref) bool { return ref.Resource.Resource != resource })
		if err := remove(ctx, o.Caller, o.progress, alike...); err != nil {
			return err
		}
	}
	return nil
}

// removeHook deletes the objects that Helm leaves behind after a failed or interrupted hook. The hook's Job could otherwise reinstall the
// packages.
func (o *Uninstall) removeHook(ctx context.Context) error {
	job := client.NewRef("batch", "v1", "jobs").Named(names.CrossplaneNamespace, setup)
	job.Foreground = true
	return remove(ctx, o.Caller, o.progress, job,
		client.NewRef("", "v1", "configmaps").Named(names.CrossplaneNamespace, setup), client.NewRef("", "v1", "serviceaccounts").Named(names.CrossplaneNamespace, setup),
		client.NewRef(rbacv1.GroupName, "v1", "clusterrolebindings").Named("", setup), client.NewRef(rbacv1.GroupName, "v1", "clusterroles").Named("", setup))
}

func (o *Uninstall) removeChart(ctx context.Context, at *cluster) error {
	if err := o.removeHook(ctx); err != nil {
		return err
	}
	if at.steading.Exists() {
		if err := o.Helm.Uninstall(ctx, at.steading); err != nil {
			return fmt.Errorf("cannot uninstall the chart: %w", err)
		}
	}
	return o.removeAll(ctx, selected(secrets, "", "metadata.name="+ownAccount), packageSecret, ownNamespaces)
}

// prerequisiteSteps returns the steps that remove the prerequisite releases that install created, unless something else now uses them.
func (o *Uninstall) prerequisiteSteps(ctx context.Context, at *cluster, otherPackages int) (steps []step, _ error) {
	certificates, err1 := list[object](ctx, o.Caller, client.NewRef(clusterIssuers.Resource.Group, "v1", "certificates"))
	issuers, err2 := list[object](ctx, o.Caller, client.NewRef(clusterIssuers.Resource.Group, "v1", "issuers"))
	definitions, err3 := list[object](ctx, o.Caller, client.NewRef("apiextensions.crossplane.io", "v2", "compositeresourcedefinitions"))
	certifiesOthers := slices.ContainsFunc(at.issuers, func(i clusterIssuer) bool { return i.Name != ownIssuer }) ||
		slices.ContainsFunc(slices.Concat(certificates, issuers), func(o object) bool { return !strings.HasPrefix(o.Namespace, "steading-") })
	composesOthers := otherPackages > 0 || slices.ContainsFunc(definitions, func(o object) bool { return !strings.HasSuffix(o.Name, "."+steading.Group) })
	if installedByPlugin(at.certManager) && !certifiesOthers {
		steps = append(steps, step{"Uninstall cert-manager, which was installed with Steading", func(ctx context.Context) error { return o.Helm.Uninstall(ctx, at.certManager) }})
	}
	if installedByPlugin(at.crossplane) && !composesOthers {
		steps = append(steps, step{"Uninstall Crossplane, which was installed with Steading. Helm leaves its CRDs and its namespace", func(ctx context.Context) error {
			return o.Helm.Uninstall(ctx, at.crossplane)
		}})
	}
	return steps, errors.Join(err1, err2, err3)
}
