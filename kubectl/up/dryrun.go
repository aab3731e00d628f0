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
		table.Add(label, "syncs this folder, so bind mounts show your edits and keep what is written, and develop.watch works. "+
			"Nobody sends files to a manifest in git: without -o and --build, a dry run describes the real up")
	}
	table.Add(label, "asks the registries for each image's command, HEALTHCHECK and labels, and for a digest if it pulls")
	if o.DryRun == client.DryRunServer {
		table.Add(label, "also writes the Secrets and sends this folder's edits, and may name the version otherwise")
	}
	if o.DryRun == client.DryRunClient {
		table.Add(label, "asks the platform, which may refuse an image or the size, and changes an environment that exists: "+
			"--dry-run=server shows both")
	}
	if o.DryRun == client.DryRunClient && o.Name == "" {
		table.Add(label, "takes another name than "+e.Name+" if this folder's last up was given one, or if you are a member of a team")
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
