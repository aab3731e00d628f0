package up

import (
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// forGit reports whether this dry run prints a manifest to commit to git, or builds the images for such a manifest. No files are synced to
// an environment that is deployed from git.
func (o *Options) forGit() bool {
	return o.DryRun == client.DryRunClient && (o.Format != "" || o.Build.Afresh)
}

// sayHowUpDiffers prints, after the report of a dry run, what a real up would do differently.
func (o *Options) sayHowUpDiffers(p *project.Project, e *steading.Environment) error {
	if !o.IsDryRun() {
		return nil
	}
	table := terminal.Rows{}
	const label = "a real up"
	if o.forGit() && o.wouldSync(p, e) && usesFolder(p) {
		table.Add(label, "syncs this directory, so bind mounts show your edits and keep written data, and develop.watch works. "+
			"An environment deployed from git is not synced. To preview a real up, omit -o and --build")
	}
	table.Add(label, "queries the registries for each image's command, HEALTHCHECK and labels, and for the digest of each image that it pulls")
	if o.DryRun == client.DryRunServer {
		table.Add(label, "also writes the Secrets and sends this directory's edits, and may generate a different version name")
	}
	if o.DryRun == client.DryRunClient {
		table.Add(label, "contacts the platform, which may refuse an image or the size, and updates the environment if it exists: "+
			"--dry-run=server shows both")
	}
	if o.DryRun == client.DryRunClient && o.Name == "" {
		table.Add(label, "uses a name other than "+e.Name+" if you passed a name to the last \"up\" in this directory, or if you are a member of a team")
	}
	s := terminal.NewScreen(o.Err)
	s.Block(terminal.Wrap, table)
	s.Gap()
	return s.Flush()
}

func usesFolder(p *project.Project) bool {
	for _, s := range p.Compose.Services {
		if s.Develop != nil || slices.ContainsFunc(s.Volumes, func(v types.ServiceVolumeConfig) bool { return v.Type == types.VolumeTypeBind }) {
			return true
		}
	}
	return false
}
