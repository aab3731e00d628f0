package up

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// Export holds the options of the manifest command, which writes a compose project as a manifest for git.
type Export struct {
	terminal.Streams
	Caller *client.Client
	// Flags are applied as by up. The export uses only the files, the name, the images, the builds and the environment's settings.
	Flags
	// File is the path of the manifest. An existing manifest provides the settings that the flags do not specify.
	File string
	// Check compares the manifest instead of writing it. It contacts no cluster, and builds nothing.
	Check bool
	// PrintSecret prints the Secret that the claim needs.
	PrintSecret bool
	// Offline starts a new manifest without the settings of the environment on the cluster.
	Offline bool
	// Timeout limits the wait for a builder. Zero means no limit.
	Timeout time.Duration
}

// Run writes or checks the manifest.
func (o *Export) Run(ctx context.Context) error {
	if slices.Contains([]string{"", "-", "yaml", "json"}, o.File) { // In other commands, -o selects a format.
		return terminal.UsageError("specify the manifest's file, as in -o deploy/shop.yaml: the file also stores the settings for the next run")
	}
	committed, err := readGitManifest(o.File)
	if err != nil {
		return err
	}
	if o.Check && committed.claim == nil {
		return fmt.Errorf("the manifest %s does not exist yet: run this command without --check", o.File)
	}
	generated, err := o.generate(ctx, committed)
	if err != nil {
		return err
	}
	return o.save(committed, generated)
}

// generate returns the manifest for the project's files.
func (o *Export) generate(ctx context.Context, committed gitManifest) (gitManifest, error) {
	pl, err := o.newPlanner(ctx, committed)
	if err != nil {
		return gitManifest{}, err
	}
	plan, err := o.plan(ctx, pl)
	if err != nil {
		return gitManifest{}, err
	}
	split, err := pl.project.Compose.SplitForGit(plan.stack, &plan.claim.Spec)
	if err != nil {
		return gitManifest{}, err
	}
	if err := o.showNotInGit(pl, split); err != nil {
		return gitManifest{}, err
	}
	if o.PrintSecret {
		if err := printSecret(o.Streams, plan.claim, split); err != nil {
			return gitManifest{}, err
		}
	}
	editSources(plan.claim, func(s *source) { s.NoDump, s.Plugin = false, "" })
	if !o.Check {
		recipeNotes := exportNotes(plan)
		recipeNotes.print(o.Err)
	}
	return newGitManifest(plan.claim, split), nil
}

// offline returns an operation like that of a client dry run. Such an operation queries neither the cluster nor a registry, so the same
// files always produce the same manifest.
func (o *Export) offline() *operation {
	flags := o.Flags
	flags.NoSync = true
	return newOperation(Options{Writer: applyenv.Writer{Streams: o.Streams, Caller: o.Caller, DryRun: client.DryRunClient}, Flags: flags}, modeUp)
}

func (o *Export) newPlanner(ctx context.Context, committed gitManifest) (*planner, error) {
	inputs, err := committed.secretInputs()
	if err != nil {
		return nil, err
	}
	if committed.claim != nil { // Another checkout, such as one in CI, may be in a directory with another name.
		o.Files.Compose.DefaultName = committed.claim.Annotations[names.AnnotationProject]
	}
	files := o.Files
	files.Compose.ForGit = inputs
	p, err := files.Read(ctx)
	if err != nil {
		return nil, err
	}
	if p.DevContainer != nil {
		return nil, errors.New("this directory has a dev container, and no compose file: print its claim with kubectl steading up --dry-run=client -o yaml")
	}
	images, err := o.givenImages(p)
	if err != nil {
		return nil, err
	}
	base, err := o.base(ctx, p, committed)
	if err != nil {
		return nil, err
	}
	warnOfUnsentFiles(o.Err, p, images)
	pl, err := (&inputReader{Options: &o.offline().Options}).readFor(ctx, p, base, images)
	if err != nil {
		return nil, err
	}
	pl.groupsVariables = false
	pl.recordsSources = true // The next run needs the records to recognize the images that do not come from the compose files.
	if o.Check || o.Build.Never {
		pl.keepStoredImages()
	}
	return pl, nil
}

// plan plans the change from the base claim to the project, and builds the missing images.
func (o *Export) plan(ctx context.Context, pl *planner) (*deployPlan, error) {
	t, err := pl.translate()
	if err != nil {
		return nil, err
	}
	if err := showReport(o.Err, pl.project, t.stack.Report, false); err != nil {
		return nil, errors.New("no manifest was generated: correct the refused keys in the compose file, or in a committed override file that you pass with -f")
	}
	if len(pl.builds(t)) > 0 {
		t, err = o.build(ctx, pl, t)
		if err != nil {
			return nil, err
		}
	}
	warnings := keepUpdates(pl.stored, t.stack)
	warnings.print(o.Err)
	if err := o.offline().pinImages(ctx, pl.stored, t.stack); err != nil {
		return nil, err
	}
	e, err := pl.claim(t)
	if err != nil {
		return nil, err
	}
	sayWhatChanges(o.Err, pl.stored, e, false)
	sayLeavingVolumes(o.Streams, pl.stored, e)
	return pl.plan(t, e, nil), nil
}

// build builds the images that the translation is missing, and translates the project again.
func (o *Export) build(ctx context.Context, pl *planner, t translation) (translation, error) {
	if o.Check || o.Build.Never {
		return t, fmt.Errorf("the manifest has no image for %s: run this command without --check and --no-build, or pass --image %[1]s=IMAGE", pl.builds(t)[0].Service)
	}
	e, err := pl.claim(t)
	if err != nil {
		return t, err
	}
	// Read the project again without placeholders, because build arguments and build secrets need the real values.
	actual := *pl
	actual.project, err = o.Files.Read(ctx)
	if err != nil {
		return t, err
	}
	actual.project.Compose.Bind(compose.Binding{Volumes: volumesOf(pl.stored)})
	builder := &imageBuilder{Writer: applyenv.Writer{Streams: o.Streams, Caller: o.Caller, Timeout: o.Timeout}, Flags: o.Flags}
	built, err := builder.build(ctx, actual.project, e, actual.builds(t))
	if err != nil {
		return t, err
	}
	maps.Copy(pl.images, built)
	return pl.translate()
}

// showNotInGit prints the parts of the environment that the manifest does not contain.
func (o *Export) showNotInGit(pl *planner, split *compose.GitSplit) error {
	const label = "not in git"
	table := terminal.Rows{}
	for _, key := range split.SecretKeys() {
		table.Add(label, "key "+key+" of the Secret "+names.ComposeSecret(pl.stored.Name))
	}
	if len(table) > 0 && !o.PrintSecret && !o.Check {
		table.Add("", "Supply these keys with SOPS, Sealed Secrets or an ExternalSecret. --print-secret prints the Secret")
	}
	if absent := split.Absent(); len(absent) > 0 && !o.Check {
		table.Add("", "This computer does not have "+strings.Join(absent, ", ")+". If the project no longer needs one of these inputs, remove it from the annotation "+annotationSecretInputs)
	}
	for _, b := range pl.project.Builds() {
		for _, c := range b.Copies {
			table.Add(label, fmt.Sprintf("the mount at %s of %s, which is not synced: its files must be in the image", c.To, b.Service))
		}
		table.Add(label, "the source files of the image of "+b.Service+": --check does not detect changes to them")
	}
	for _, name := range pl.project.Compose.ServiceNames() {
		if pl.project.Compose.Services[name].Develop != nil {
			table.Add(label, "develop.watch of "+name+", since no files are synced to an environment that is deployed from git")
		}
	}
	if len(table) == 0 {
		return nil
	}
	s := terminal.NewScreen(o.Err)
	s.Block(terminal.Wrap, table)
	s.Gap()
	return s.Flush()
}

// save writes the manifest if it differs from the committed one. With Check, it prints the difference instead.
func (o *Export) save(committed, generated gitManifest) error {
	before, err := committed.encode()
	after, failure := generated.encode()
	switch err := errors.Join(err, failure); {
	case err != nil:
		return err
	case bytes.Equal(before, after): // Do not write, so that the file keeps its comments and its formatting.
		terminal.Say(o.Err, o.File+" is up to date")
		return nil
	case o.Check:
		if err := printDiff(o.Err, o.File, "from the project's files", before, after); err != nil {
			return err
		}
		return fmt.Errorf("%s is out of date: run this command without --check, and commit the file", o.File)
	}
	if err := replaceFile(o.File, after); err != nil {
		return fmt.Errorf("cannot write the manifest: %w", err)
	}
	terminal.Sayf(o.Err, "Wrote %s. Commit it together with the project's files.", o.File)
	return nil
}
