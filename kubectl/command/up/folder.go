package up

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/compose"
	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// maxNamed is the maximum number of paths that one line lists.
const maxNamed = 8

// A projectFolder is the project directory that is synced to an environment.
type projectFolder struct {
	*syncdir.Folder
	sync *compose.Sync
	tree *syncdir.Tree
	// answer is "true" or "false", depending on whether files that git ignores are sent. It is stored in an annotation of the claim, and is
	// empty until the user has chosen.
	answer string
	// delivered is the last scan that was sent, or nil.
	delivered *syncdir.Tree
	// failed holds the files that the last sync round could not send. toldTasks lists the one-off services whose mounted files have
	// changed, and crlfScripts the sent scripts with CRLF line endings. They are recorded so that each warning is printed only once.
	failed      map[string]bool
	toldTasks   []string
	crlfScripts []string
}

// volumesOf returns the names of an environment's volumes, including retained volumes that are no longer mounted.
func volumesOf(e *steading.Environment) (all []string) {
	for _, v := range e.Spec.Volumes {
		all = append(all, v.Name)
	}
	for _, kept := range e.Status.KeptVolumes {
		if name, ok := strings.CutPrefix(kept.Name, names.VolumeClaim(client.TenantOf(e), "")); ok {
			all = append(all, name)
		}
	}
	return all
}

// bindingOf returns how bind mounts are translated for an environment.
func bindingOf(e *steading.Environment, synced bool) compose.Binding {
	return compose.Binding{Synced: synced, Volumes: volumesOf(e), Unsynced: unsyncedPathsOf(e), VolumeNames: volumeNamesOf(e)}
}

// unsyncedPathsOf returns the paths on [names.MountsVolume] that an environment mounts.
func unsyncedPathsOf(e *steading.Environment) (all []string) {
	for _, c := range e.Spec.Containers() {
		for _, m := range c.Mounts {
			if m.Volume == names.MountsVolume {
				all = append(all, m.SubPath)
			}
		}
	}
	return all
}

// hasUnsyncedFiles reports whether an environment copies files of the project to [names.MountsVolume].
func hasUnsyncedFiles(e *steading.Environment) bool {
	fromImage := func(m steading.Mount) bool { return m.Volume == names.MountsVolume && m.FollowsImage }
	fromSecret := func(f steading.File) bool { return strings.HasPrefix(f.Path, names.InitialFiles+"/") }
	return slices.ContainsFunc(e.Spec.Containers(), func(c steading.Container) bool {
		return slices.ContainsFunc(c.Mounts, fromImage) || slices.ContainsFunc(c.Files, fromSecret)
	})
}

// sayLeavingVolumes prints a warning for each existing volume that the services will no longer mount.
func sayLeavingVolumes(s terminal.Streams, stored, e *steading.Environment) {
	for _, v := range stored.Spec.Volumes {
		if slices.ContainsFunc(e.Spec.Volumes, func(now steading.Volume) bool { return now.Name == v.Name }) || slices.Contains(stored.Status.UncreatedVolumes, v.Name) {
			continue
		}
		var places []string
		for _, c := range stored.Spec.Containers() {
			for _, m := range c.Mounts {
				if m.Volume == v.Name {
					places = append(places, m.Path+" of "+c.Name)
				}
			}
		}
		terminal.Sayf(s.Err, "Warning: volume %s is no longer mounted (%s). It keeps its data in case you mount it again.", v.Name, cmp.Or(abbreviateList(places), "it was unused"))
	}
}

// newFolder returns the projectFolder for a sync. ignored is the value of --send-ignored, or nil if the flag is not given.
func newFolder(sync *compose.Sync, e *steading.Environment, ignored *bool) *projectFolder {
	f := &projectFolder{Folder: syncdir.New(&sync.Plan), sync: sync, answer: e.Annotations[names.AnnotationSendIgnored]}
	if ignored != nil {
		f.answer = strconv.FormatBool(*ignored)
	}
	f.SendIgnored = f.answer == "true"
	return f
}

func (f *projectFolder) scan(ctx context.Context) error {
	tree, err := f.Scan(ctx)
	if err == nil {
		f.tree = tree
	}
	return err
}

// askAboutIgnored prompts whether to send the files that git ignores. It prompts once for each environment, and only on a terminal.
func (f *projectFolder) askAboutIgnored(ctx context.Context, s terminal.Streams, e *steading.Environment) error {
	ignored := f.tree.Left[syncdir.Ignored]
	if f.answer != "" || len(ignored) == 0 || !canAsk(s) {
		return nil
	}
	terminal.Sayf(s.Err, "Under docker, the services would also see these git-ignored files: %s.", abbreviateList(ignored))
	terminal.Sayf(s.Err, "If you send them, they can be read by the platform's operators, and by any user who can access %s or restore its backups.", client.NameOf(e))
	yes, err := s.Confirm(ctx, "Send git-ignored files from now on?")
	f.answer, f.SendIgnored = strconv.FormatBool(yes), yes
	if err != nil || !yes {
		return err
	}
	return f.scan(ctx)
}

// showLeftOut prints the paths that are not sent, although the services would see them under docker.
func (f *projectFolder) showLeftOut(s terminal.Streams) error {
	table := terminal.Rows{}
	for _, why := range syncdir.Reasons() {
		if left := f.tree.Left[why]; len(left) > 0 && why == syncdir.Ignored {
			table.Add("left out", abbreviateList(left)+", "+string(why)+"; pass --send-ignored to send it")
		} else if len(left) > 0 {
			table.Add("left out", abbreviateList(left)+", "+string(why))
		}
	}
	if len(f.tree.Ignored) > 0 {
		table.Add("sent", abbreviateList(f.tree.Ignored)+", although git ignores it; pass --send-ignored=false to undo this")
	}
	if len(f.tree.SentKeys) > 0 {
		table.Add("sent", abbreviateList(f.tree.SentKeys)+", which contains a private key that git does not track; list it in x-steading.ignore to exclude it")
	}
	if len(table) == 0 {
		return nil
	}
	screen := terminal.NewScreen(s.Err)
	screen.Block(terminal.Wrap, table)
	screen.Gap()
	return screen.Flush()
}

// bytesOfImageCopy is the space to allow for a directory that is filled from an image, such as node_modules. Its real size is not known
// before the image is unpacked.
const bytesOfImageCopy = 512 << 20

// sizeIn returns the size of the synced volume. Unless x-steading.size is set, it keeps the current size while the content uses at most
// three quarters of it, because not every StorageClass supports expansion. Otherwise it returns about twice the size of the files, plus the
// space for copies from images. For the same reason, those copies count only when their number has grown.
func (f *projectFolder) sizeIn(e *steading.Environment) steading.Bytes {
	if f.sync.Size != "" {
		return f.sync.Size
	}
	var copies int64
	if stored := slices.DeleteFunc(syncedMounts(&e.Spec), func(m *steading.Mount) bool { return !m.FollowsImage }); f.sync.ImageCopies > len(stored) {
		copies = int64(f.sync.ImageCopies) * bytesOfImageCopy
	}
	had := cmp.Or(steading.SyncedVolume(e.Spec.Volumes), &steading.Volume{}).Size
	current := cmp.Or(had, steading.DefaultVolumeSize).Quantity().Value()
	files := f.tree.VolumeBytes()
	gibibytes := (2*files+copies)>>30 + 1
	if files+copies <= current*3/4 || gibibytes<<30 <= current {
		return had
	}
	return steading.Bytes(strconv.FormatInt(gibibytes, 10) + "Gi")
}

// fit sets the size of the stack's synced volume, and copies the revisions of its mounts from the stored claim.
func (f *projectFolder) fit(stack *compose.Stack, stored *steading.Environment) {
	if f == nil {
		return
	}
	if v := steading.SyncedVolume(stack.Spec.Volumes); v != nil {
		v.Size = f.sizeIn(stored)
	}
	revisions := map[string]string{}
	for _, m := range syncedMounts(&stored.Spec) {
		revisions[m.SubPath] = m.Revision
	}
	revise(&stack.Spec, revisions)
}

// remember stores the user's choice about ignored files in an annotation of the claim.
func (f *projectFolder) remember(e *steading.Environment) {
	if f != nil && f.answer != "" {
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationSendIgnored, f.answer)
	}
}

// revise sets the revisions of the synced mounts, and reports whether any of them changed.
func revise(spec *steading.EnvironmentSpec, revisions map[string]string) (changed bool) {
	for _, m := range syncedMounts(spec) {
		changed = changed || m.Revision != revisions[m.SubPath]
		m.Revision = revisions[m.SubPath]
	}
	return changed
}

func syncedMounts(spec *steading.EnvironmentSpec) (all []*steading.Mount) {
	for _, s := range spec.Services {
		for i, m := range s.Mounts {
			if m.Volume == names.ProjectVolume {
				all = append(all, &s.Mounts[i])
			}
		}
	}
	return all
}

// abbreviateList joins items with commas. It abbreviates a list of more than maxNamed items.
func abbreviateList(all []string) string {
	if len(all) <= maxNamed {
		return strings.Join(all, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(all[:maxNamed-1], ", "), len(all)-maxNamed+1)
}
