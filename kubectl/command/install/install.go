package install

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/doctor"
	"github.com/steading-dev/steading/kubectl/command/install/helm"
)

// Values of --print.
const (
	printValues = "values"
	printTenant = "tenant"
)

// Install holds the options of the install command.
type Install struct {
	terminal.Streams
	Caller *client.Client
	Helm   helm.CLI

	Source    Source
	Addresses Addresses
	HTTPS     HTTPS
	SignIn    SignIn
	Backups   Backups
	Team      Team
	Checks    Checks
	// Operators are NAME or group:NAME. They are added to the platform's existing operators.
	Operators []string
	// AllowedImages, if set, replaces allowedImages in provider-runtime's settings.
	AllowedImages []string
	// ValueFiles are Helm values files. They override the installed values, and are in turn overridden by the other options.
	ValueFiles []string

	// Print is the value of --print. If it is set, nothing is changed, as with DryRun.
	Print                      string
	DryRun, Yes, SkipSmokeTest bool

	progress *progress
}

// A plan is the desired state of the platform, computed from the options and the cluster.
type plan struct {
	at     *cluster
	values *values
	// releases lists the releases in order of installation. Steading's release is last.
	releases []helm.Release
}

func (p *plan) steading() helm.Release { return p.releases[len(p.releases)-1] }

// Run shows the steps that are needed to install or upgrade the platform, prompts for confirmation, and runs them.
func (o *Install) Run(ctx context.Context) error {
	o.progress = &progress{out: o.Err, timeout: o.Helm.Timeout}
	p, err := o.plan(ctx)
	if err != nil {
		return err
	}
	if o.Print != "" {
		return o.print(p)
	}
	doubts, err := o.examine(ctx, p.at)
	if err != nil {
		return err
	}
	steps, err := o.steps(p)
	if err != nil {
		return err
	}
	if err := present(o.Out, append(o.facts(p), doubts...), steps); err != nil {
		return err
	}
	if len(steps) == 0 {
		terminal.Say(o.Out, "The platform is already installed with these settings. Nothing was changed.")
		return nil
	}
	if err := o.check(ctx, p); err != nil {
		return err
	}
	if o.DryRun {
		terminal.Say(o.Err, "This dry run did not check the images. Without --dry-run, they are checked before anything is changed.")
		return nil
	}
	if err := confirm(ctx, o.Streams, o.Yes); err != nil {
		return err
	}
	if err := o.progress.run(ctx, steps); err != nil {
		return err
	}
	if p.steading().NeedsApply() && p.at.hasPlatform() {
		if err := o.awaitQuotas(ctx, p.at.tenants); err != nil {
			return err
		}
	}
	o.printNextSteps(p)
	return nil
}

func (o *Install) plan(ctx context.Context) (*plan, error) {
	if err := o.Team.check(); err != nil {
		return nil, err
	}
	if err := o.Checks.validate(); err != nil {
		return nil, err
	}
	at, err := readCluster(ctx, o.Caller)
	if err != nil {
		return nil, err
	}
	if at.steading.Uninstalling() {
		return nil, errors.New("the platform is being uninstalled: to finish, run kubectl steading uninstall")
	}
	p, ours := &plan{at: at}, helm.Release{Last: at.steading}
	ours.Values, err = mergeFiles(at.steading.Values, o.ValueFiles...)
	if err != nil {
		return nil, err
	}
	ours.Values, p.values, err = edit(ours.Values, func(v *values) error { return o.choose(v, at) })
	if err != nil {
		return nil, err
	}
	ours.Chart, err = o.Source.chart(ctx, o.Helm, p.values, at.steading)
	if err != nil {
		return nil, err
	}
	ours.Values, p.values, err = edit(ours.Values, func(v *values) error {
		err := o.chooseStore(ctx, v, at, ours.Chart.Version)
		o.limitGrowth(v, at, ours.Chart.Version)
		return err
	})
	if err != nil {
		return nil, err
	}
	p.releases, err = o.Source.prerequisites(ctx, o.Helm, p.values, at)
	p.releases = append(p.releases, ours)
	return p, err
}

// choose applies the options to the values. For an existing platform, it changes only the settings that an option requests.
func (o *Install) choose(v *values, at *cluster) error {
	s, first := &v.Settings.Runtime, !at.steading.Exists()
	if len(o.AllowedImages) > 0 {
		s.AllowedImages = o.AllowedImages
	}
	if first {
		at.applyDefaults(v)
	}
	for _, who := range o.Operators {
		v.Operators.add(who)
	}
	if err := v.Operators.admitCaller(at); err != nil {
		return err
	}
	if err := o.Source.choose(v, at); err != nil {
		return err
	}

	newZone := first || s.PlatformCluster.Exposure == nil
	// Keep a URL that the operator has customized.
	hadLogin, loginFollows := v.Login.URL != "", v.Login.URL == "" || v.Login.URL == loginURL(s)
	storeFollows := v.ObjectStore.on() && v.ObjectStore.URL == storeURL(s)
	if err := o.Addresses.choose(s, at); err != nil {
		return err
	}
	if err := o.HTTPS.choose(v, at, newZone); err != nil {
		return err
	}
	asked := first || o.Addresses.given() || o.HTTPS != HTTPS{} || !hadLogin && o.SignIn.given()
	if asked && loginFollows {
		placeLogin(v)
	}
	if asked && storeFollows {
		placeStore(v)
	}
	return errors.Join(o.SignIn.choose(v, at, !hadLogin, o.Team.namesGroups()), o.Backups.choose(&v.Settings.Backup, at))
}

// examine runs the doctor checks for the prerequisites that install does not provide. It returns the warnings.
func (o *Install) examine(ctx context.Context, at *cluster) (doubts terminal.Rows, _ error) {
	const policies = "Network policies"
	asked := []string{"Kubernetes", policies}
	if !at.managesCrossplane() {
		asked = append(asked, "Crossplane")
	}
	checks, err := doctor.Examine(ctx, o.Caller, asked...)
	var lacks []string
	for _, c := range checks {
		switch {
		// A failed NetworkPolicy check is only a warning. That check just matches the names of network plugins, whereas the smoke test
		// sends a real packet.
		case c.State == trace.Broken && c.Name != policies:
			lacks = append(lacks, c.State.Mark()+" "+c.Name+": "+c.Message)
		case c.State != trace.Good:
			doubts.Add(c.State.Mark()+" "+c.Name, c.Message)
		}
	}
	if len(lacks) > 0 {
		return nil, errors.New("the cluster is missing a prerequisite that this command does not install, so nothing was changed:\n" + strings.Join(lacks, "\n"))
	}
	return doubts, err
}

// steps returns the steps that remain to be done.
func (o *Install) steps(p *plan) (steps []step, _ error) {
	for _, r := range p.releases[:len(p.releases)-1] {
		if r.NeedsApply() {
			steps = append(steps, o.releaseStep(r))
		}
	}
	steps = slices.Concat(steps, o.reuseVolumeSteps(p), o.steadingSteps(p))
	wanted, err := o.secrets(p)
	if err != nil {
		return nil, err
	}
	tenants, err := o.tenantSteps(p.values, p.at)
	steps = slices.Concat(steps, o.secretSteps(wanted, p.at), tenants)
	test := !o.SkipSmokeTest && (p.steading().NeedsApply() || p.at.steading.Secret.Annotations[annotationTested] == "")
	if p.values.ObjectStore.on() && (test || p.steading().NeedsApply() || p.at.secret(names.ObjectStore) == nil) {
		steps = append(steps, step{"Wait for the object store", o.awaitStore})
	}
	if test {
		steps = append(steps, smokeTest{Caller: o.Caller, progress: o.progress, plan: p}.step())
	}
	return steps, err
}

// steadingSteps returns the steps that install Steading's chart, and that write the Secrets of --registry-config as soon as their
// namespaces exist.
func (o *Install) steadingSteps(p *plan) []step {
	steps := o.secretSteps(o.Source.pullSecrets(names.CrossplaneNamespace), p.at)
	if p.steading().NeedsApply() && o.Source.credential != nil && p.at.secret(registrySecret) == nil {
		return append(steps, o.withLoginPullSecret(o.releaseStep(p.steading())))
	}
	steps = append(steps, o.secretSteps(o.Source.pullSecrets(names.SystemNamespace), p.at)...)
	if p.steading().NeedsApply() {
		steps = append(steps, o.releaseStep(p.steading()))
	}
	return steps
}

func (o *Install) secrets(p *plan) ([]*corev1.Secret, error) {
	login, err1 := o.SignIn.secrets(p.values.Login, p.at)
	bucket, err2 := o.Backups.secrets(p.values.Settings.Backup, p.at)
	builds, _, err3 := o.Team.secrets(p.at)
	keys, err4 := o.Backups.keys(p.values, p.at)
	return slices.Concat(login, keys, bucket, storeSecrets(p.values, p.at), builds), errors.Join(err1, err2, err3, err4)
}

func (o *Install) facts(p *plan) (rows terminal.Rows) {
	v := *p.values
	s := &v.Settings
	if s.Runtime.PlatformCluster.Exposure == nil { // Show the live settings, which may have been set without the chart.
		s.Runtime.PlatformCluster, s.Runtime.Certificates = p.at.runtime.PlatformCluster, p.at.runtime.Certificates
	}
	rows.Add("Cluster", p.at.String())
	rows.Add("Addresses", describeAddresses(s.Runtime.PlatformCluster.Exposure, p.at.usesLetsEncrypt(&v)))
	rows.Add("https", describeHTTPS(&v))
	rows.Add("Sign-in", describeSignIn(p.values.Login))
	if p.values.Login.servesMCP() {
		rows.Add("Coding agents", "at "+p.values.Login.URL+names.MCPPath)
	}
	if named := v.Operators.String(); named != "" {
		rows.Add("Operators", named+"; add others with --operator")
	}
	if images := s.Runtime.AllowedImages; len(images) > 0 {
		rows.Add("Images", "from "+strings.Join(images, ", ")+"; change this list with --allow-images")
	}
	if !s.Backup.on() { // Show the live settings, which may have been set without the chart.
		s.Backup = p.at.backups
	}
	rows.Add("Backups", describeBackups(s.Backup, v.ObjectStore))
	if o.Team.Name != "" {
		rows.Add("Builds", o.Team.describeBuilds(p.at))
	}
	return rows
}

// print writes the values or the Tenant that Helm, Argo CD or kubectl need to produce the same platform.
func (o *Install) print(p *plan) error {
	if o.Print == printTenant {
		if o.Team.Name == "" {
			return terminal.UsageError("--print tenant needs --tenant")
		}
		return terminal.Encode(o.Out, terminal.YAML, newTenant(o.Team.Name, o.Team.firstSpec(p.values, p.at)))
	}
	for _, r := range p.releases[:len(p.releases)-1] {
		if r.NeedsApply() {
			terminal.Sayf(o.Out, "# First install %s %s, with the values %s", r.Last.Name, r.Chart.Version, r.Values)
		}
	}
	if len(storeSecrets(p.values, p.at)) > 0 {
		terminal.Sayf(o.Out, "# The object store needs the Secrets %s and %s: see docs/operate/backups.md", names.ObjectStore, keysSecret(p.values, p.at))
	}
	terminal.Sayf(o.Out, "# helm upgrade --install steading %s --namespace %s --timeout 15m --values FILE",
		strings.Join(p.steading().Chart.Args(), " "), names.CrossplaneNamespace)
	return terminal.Encode(o.Out, terminal.YAML, json.RawMessage(p.steading().Values))
}

func (o *Install) printNextSteps(p *plan) {
	login, tenant := p.values.Login, o.Team.Name
	terminal.Sayf(o.Out, "Steading v%s is ready.", p.steading().Chart.Version)
	if o.Backups.generatesKeys(p.values, p.at) {
		terminal.Say(o.Out, "Backups cannot be restored without the encryption keys. Keep a copy of the keys outside the cluster:")
		terminal.Sayf(o.Out, "  kubectl get secret %s -n %s -o yaml >backup-keys.yaml", keysSecret(p.values, p.at), names.SystemNamespace)
	}
	switch {
	case tenant == "" && len(p.at.tenants) > 0:
	case tenant == "":
		terminal.Say(o.Out, "Next, create a tenant for a team:")
		terminal.Say(o.Out, "  kubectl steading install --tenant NAME")
	case login.URL == "" || login.APIServer.URL == "":
		terminal.Say(o.Out, "Next, in a directory with a compose file:")
		terminal.Say(o.Out, "  kubectl steading up -n "+names.TenantNamespace(tenant))
	case login.Issuer != "" && len(o.Team.Owners)+len(o.Team.Members) > 0:
		terminal.Say(o.Out, "Next, each of the tenant's users runs:")
		terminal.Say(o.Out, "  kubectl steading login "+login.URL)
	default:
		terminal.Say(o.Out, "Next, invite a user:")
		terminal.Say(o.Out, "  kubectl steading invite ada@example.com --tenant "+tenant)
	}
}
