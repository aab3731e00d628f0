package install

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/ingresscontrollers"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/doctor"
	"github.com/steading-dev/steading/kubectl/command/install/dryrun"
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
	// untried holds the workloads that the preflight checks could not try, because their namespace did not exist.
	untried []dryrun.Workload
}

// A plan is the desired state of the platform, computed from the options and the cluster.
type plan struct {
	at     *cluster
	values *values
	// releases lists the releases in order of installation. Steading's release is last.
	releases []helm.Release

	// given holds the values in the files of --values.
	given *values
	// needsDefaults is true unless the values come from a Helm release, or from the file that uninstall saved.
	needsDefaults bool
	hadRoute      routes
	controller    ingresscontrollers.Setup
	// saved holds the Secrets in the file of --backup-keys.
	saved savedSecrets
	// former is the bucket that has received backups so far. It is zero if there is none.
	former  backupv1.Destination
	keys    keyPlan
	kits    kitPlan
	buckets bucketPlan
	// notes are additional rows for the plan's table.
	notes terminal.Rows
}

func (p *plan) steading() *helm.Release { return &p.releases[len(p.releases)-1] }

// edit changes the values of Steading's release.
func (p *plan) edit(change func(*values) error) (err error) {
	p.steading().Values, p.values, err = edit(p.steading().Values, change)
	return err
}

func (p *plan) warn(subject, text string) { p.notes.Add(trace.Waiting.Mark()+" "+subject, text) }

// isNewInstallation reports whether the run sets up a platform that has no predecessor, or resumes doing so. An upgrade, a recovery and a
// reinstallation over kept data are not new installations. The result is valid once the bucket has been tried.
func (p *plan) isNewInstallation() bool {
	at := p.at
	// A first run that was interrupted right after Helm has not created the keys that its settings name.
	resumes := at.backups.KeysSecretRef.Name != "" && at.secret(at.backups.KeysSecretRef.Name) == nil && len(at.tenants) == 0
	if at.steading.Exists() {
		return (!at.hasPlatform() || resumes) && !p.hasEarlierData()
	}
	return p.needsDefaults && !p.hasEarlierData()
}

// hasEarlierData reports whether there are keys, backups or recovery kits from before this run.
func (p *plan) hasEarlierData() bool {
	return p.saved.keys != nil || p.at.keptVolume() != nil || !p.buckets.contents.Empty()
}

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
	if err := errors.Join(o.printRestarts(ctx, p), o.printClosingURLs(ctx, p)); err != nil {
		return err
	}
	if len(steps) == 0 {
		terminal.Say(o.Out, "The platform is already installed with these settings. Nothing was changed.")
		if p.keys.unsaved && !o.DryRun {
			err = o.saveKeysAgain(ctx, p)
		}
		o.printBackupAdvice(p)
		o.printSpaceWarning(o.measureStore(ctx, p))
		return err
	}
	if err := o.check(ctx, p); err != nil {
		return err
	}
	if o.DryRun {
		terminal.Say(o.Err, "This dry run did not check the images or the pods. Without --dry-run, they are checked before anything is changed.")
		return nil
	}
	if err := confirm(ctx, o.Streams, o.Yes); err != nil {
		return err
	}
	if err := o.progress.run(ctx, steps); err != nil {
		o.printKeyAdvice(p)
		return err
	}
	if p.steading().NeedsApply() && p.at.hasPlatform() {
		if err := o.awaitQuotas(ctx, p.at.tenants); err != nil {
			o.printKeyAdvice(p)
			return err
		}
	}
	space := o.measureStore(ctx, p)
	o.printNextSteps(p, space)
	o.printSpaceWarning(space)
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
	p, err := o.startPlan(at)
	if err != nil {
		return nil, err
	}
	if err := p.edit(func(v *values) error { return o.choose(ctx, v, p) }); err != nil {
		return nil, err
	}
	p.steading().Chart, err = o.Source.chart(ctx, o.Helm, p.values, at.steading)
	if err != nil {
		return nil, err
	}
	if version := p.steading().Chart.Version; older(version, oldestChart) {
		return nil, fmt.Errorf("this plugin cannot install version %s: pass --version with a current release, or use the plugin version %[1]s", version)
	}
	if err := p.edit(func(v *values) error { return o.chooseStore(ctx, v, p) }); err != nil {
		return nil, err
	}
	prerequisites, err := o.Source.prerequisites(ctx, o.Helm, p.values, at)
	if err != nil {
		return nil, err
	}
	p.releases = append(prerequisites, p.releases...)
	if err := o.planKeys(p); err != nil {
		return nil, err
	}
	if err := o.planBuckets(ctx, p); err != nil {
		return nil, err
	}
	o.planStore(p)
	o.warnOfPreviewRisks(p)
	if err := o.noteFirstBackups(ctx, p); err != nil {
		return nil, err
	}
	o.planKits(p)
	p.planRoutes()
	return p, p.edit(func(v *values) error {
		p.limitGrowth(v)
		p.inheritAnnotations(v)
		return nil
	})
}

// startPlan returns a plan with the platform's current values, overridden by the files of --values.
func (o *Install) startPlan(at *cluster) (*plan, error) {
	p := &plan{at: at, needsDefaults: !at.steading.Exists() && !slices.ContainsFunc(o.ValueFiles, savedByUninstall)}
	files, err := readValueFiles(o.ValueFiles)
	if err != nil {
		return nil, err
	}
	ours := helm.Release{Last: at.steading}
	ours.Last.Values, err = at.currentValues()
	if err != nil {
		return nil, err
	}
	ours.Values, err = mergeValues(ours.Last.Values, files)
	if err != nil {
		return nil, err
	}
	p.releases = []helm.Release{ours}
	if last := at.steading; last.Failed() && last.DeployedValues != nil && !jsonpatch.Equal(last.Values, last.DeployedValues) {
		p.notes.Add("Values", "the last Helm operation failed, so this plan starts from the last values that were applied successfully")
	}
	given, err := mergeValues([]byte("{}"), files)
	if err != nil {
		return nil, err
	}
	_, p.given, err = edit(given, func(*values) error { return nil })
	if err != nil {
		return nil, err
	}
	p.hadRoute, err = p.earlierRoutes()
	if err != nil {
		return nil, err
	}
	p.saved, err = readSavedSecrets(o.Backups.KeysFile)
	return p, err
}

// choose applies the options to the values. For an existing platform, it changes only the settings that an option requests.
func (o *Install) choose(ctx context.Context, v *values, p *plan) error {
	s, at, first := &v.Settings.Runtime, p.at, p.needsDefaults
	if len(o.AllowedImages) > 0 {
		s.AllowedImages = nil
		for _, image := range o.AllowedImages {
			if !slices.Contains(s.AllowedImages, image) { // The API server rejects a duplicate.
				s.AllowedImages = append(s.AllowedImages, image)
			}
		}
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
	if err := o.chooseAnnotations(ctx, s, p); err != nil {
		return err
	}
	if err := o.HTTPS.choose(v, at, p.controller, newZone); err != nil {
		return err
	}
	asked := first || o.Addresses.given() || o.HTTPS != HTTPS{} || !hadLogin && o.SignIn.given()
	if asked && loginFollows {
		placeLogin(v)
	}
	if asked && storeFollows {
		placeStore(v)
	}
	return errors.Join(o.SignIn.choose(v, at, !hadLogin, o.Team.namesGroups()), o.Backups.choose(&v.Settings.Backup, p))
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
	// Ignore the error: an inconclusive dry run needs no decision, and doctor reports it.
	if limitation, _ := doctor.AntiAffinityLimitation(ctx, o.Caller); limitation != "" {
		doubts.Add(trace.Waiting.Mark()+" "+doctor.AntiAffinityCheck, limitation)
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
	wanted, err := o.secrets(p)
	if err != nil {
		return nil, err
	}
	backupSecrets, release := slices.Concat(o.keySteps(p), o.credentialSteps(p)), slices.Concat(o.storeVolumeSteps(p), o.steadingSteps(p))
	if len(p.at.about) > 0 { // The namespace exists, so create the Secrets before the settings that name them.
		steps = slices.Concat(steps, backupSecrets, release)
	} else {
		steps = slices.Concat(steps, release, backupSecrets)
	}
	tenants, err := o.tenantSteps(p.values, p.at)
	steps = slices.Concat(steps, o.leftoverSteps(p), o.secretSteps(wanted, p.at), tenants, o.kitSteps(p))
	test := !o.SkipSmokeTest && (p.steading().NeedsApply() || p.at.steading.Secret.Annotations[annotationTested] == "")
	if p.values.ObjectStore.on() && (test || p.steading().NeedsApply() || p.at.secret(names.ObjectStore) == nil || p.at.keptVolume() != nil) {
		steps = append(steps, step{"Wait for the object store", o.awaitStore})
	}
	if test {
		steps = append(steps, smokeTest{Caller: o.Caller, progress: o.progress, plan: p}.step())
	}
	if p.keys.unsaved && len(steps) > 0 {
		steps = slices.Insert(steps, 0, step{"Save the backup keys to " + p.keys.file, func(ctx context.Context) error { return o.saveKeysAgain(ctx, p) }})
	}
	return steps, err
}

// steadingSteps returns the steps that install Steading's chart, and that write the Secrets of --registry-config as soon as their
// namespaces exist.
func (o *Install) steadingSteps(p *plan) []step {
	steps := o.secretSteps(o.Source.pullSecrets(names.CrossplaneNamespace), p.at)
	if p.steading().NeedsApply() && o.Source.credential != nil && p.at.secret(registrySecret) == nil {
		return append(steps, o.withLoginPullSecret(o.releaseStep(*p.steading())))
	}
	steps = append(steps, o.secretSteps(o.Source.pullSecrets(names.SystemNamespace), p.at)...)
	if p.steading().NeedsApply() {
		steps = append(steps, o.releaseStep(*p.steading()))
	}
	return steps
}

func (o *Install) secrets(p *plan) ([]*corev1.Secret, error) {
	login, err1 := o.SignIn.secrets(p.values.Login, p)
	builds, _, err2 := o.Team.secrets(p.at)
	wanted := slices.Concat(login, storeSecrets(p.values, p.at), builds)
	for _, s := range p.saved.others {
		isWanted := slices.ContainsFunc(wanted, func(w *corev1.Secret) bool { return w.Name == s.Name })
		if c := p.buckets.credential; !isWanted && p.at.secret(s.Name) == nil && (c == nil || c.Name != s.Name) {
			wanted = append(wanted, s)
		}
	}
	return wanted, errors.Join(err1, err2)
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
	rows.Add("Backups", describeBackups(p.buckets.settings, v.ObjectStore))
	if o.Team.Name != "" {
		rows.Add("Builds", o.Team.describeBuilds(p.at))
	}
	return append(rows, p.notes...)
}

// print writes the values or the Tenant that Helm, Argo CD or kubectl need to produce the same platform.
func (o *Install) print(p *plan) error {
	if o.Print == printTenant {
		if o.Team.Name == "" {
			return terminal.UsageError("--print tenant needs --tenant")
		}
		return terminal.Encode(o.Out, terminal.YAML, o.firstTenant(p.values, p.at))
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

func (o *Install) printNextSteps(p *plan, space storeSpace) {
	login, tenant := p.values.Login, o.Team.Name
	if p.buckets.failure == nil && !space.acceptsNothing() {
		terminal.Sayf(o.Out, "Steading v%s is ready.", p.steading().Chart.Version)
	} else {
		terminal.Sayf(o.Out, "Steading v%s is installed.", p.steading().Chart.Version)
	}
	o.printBackupAdvice(p)
	if tenant != "" && len(p.at.tenants) == 0 {
		terminal.Say(o.Out, "To get failed backups and other problems by chat or mail, see docs/operate/notifications.md")
	}
	switch {
	case tenant == "" && len(p.at.tenants) > 0:
	case len(p.at.tenants) == 0 && p.saved.keys == nil && p.kits.recipient == "" && p.buckets.contents.Kits > 0:
		terminal.Say(o.Out, "The bucket has recovery kits of an earlier platform. To recover that platform, see docs/operate/recovery.md")
	case tenant == "" && (p.hasEarlierData() || !p.needsDefaults && !p.at.steading.Exists()):
		terminal.Say(o.Out, "Next, restore the tenants of the earlier installation, with the commands that uninstall printed or as in docs/operate/recovery.md")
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
