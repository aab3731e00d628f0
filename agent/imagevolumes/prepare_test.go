//go:build linux

package imagevolumes

import (
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/test/harness/needs"
)

// files maps paths to content. "->x" is a link to x, and a path that ends in a slash is a folder.
type files map[string]string

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (f files) write(t *testing.T, root string) {
	t.Helper()
	for name, content := range f {
		file := filepath.Join(root, name)
		check(t, makeParent(file))
		check(t, os.RemoveAll(file))
		switch target, isLink := strings.CutPrefix(content, "->"); {
		case strings.HasSuffix(name, "/"):
			check(t, os.Mkdir(file, 0o755))
		case isLink:
			check(t, os.Symlink(target, file))
		default:
			check(t, os.WriteFile(file, []byte(content), 0o644))
			check(t, os.Chtimes(file, time.Time{}, time.Unix(1, 0))) // A reproducible image has fixed timestamps.
		}
	}
}

func wantFiles(t *testing.T, root string, want files) {
	t.Helper()
	have := files{}
	check(t, filepath.WalkDir(root, func(file string, e fs.DirEntry, err error) error {
		check(t, err)
		name, _ := filepath.Rel(root, file)
		switch {
		case e.Type().IsRegular():
			content, err := os.ReadFile(file)
			have[name] = string(content)
			return err
		case !e.IsDir():
			target, err := os.Readlink(file)
			have[name] = "->" + target
			return err
		case empty(file) && name != ".":
			have[name+"/"] = ""
		}
		return nil
	}))
	if diff := cmp.Diff(want, have); diff != "" {
		t.Errorf("-want, +have:\n%s", diff)
	}
}

func newJob(t *testing.T, home string, declared ...string) *Job {
	return &Job{Volume: t.TempDir(), Home: home, Declared: declared, Log: io.Discard}
}

// start prepares the volume for a new image.
func start(t *testing.T, j *Job, image files) Report {
	t.Helper()
	j.Image = t.TempDir()
	image.write(t, j.Image)
	r, err := Prepare(*j)
	check(t, err)
	return r
}

func below(dir string, f files) files {
	all := files{}
	for name, content := range f {
		all[dir+"/"+name] = content
	}
	return all
}

func TestUnchangedHomeFilesAreUpdatedFromTheImage(t *testing.T) {
	j := newJob(t, "/home/dev")
	home := j.at(homeFolder)
	first := files{
		"same": "1", "follows": "1", "changed": "1", "deleted": "1", "dropped": "1", "dropped-changed": "1", "link": "->/abs/1",
		"old/a": "1", "shared/a": "1", "gone/a": "1", "swapped/a": "1", "to-file/a": "1", "to-dir": "1", "odd \n\xff name": "1",
	}
	start(t, j, below("home/dev", first))
	wantFiles(t, home, first)

	check(t, os.Remove(filepath.Join(home, "deleted")))
	check(t, os.RemoveAll(filepath.Join(home, "gone")))
	files{"changed": "mine", "dropped-changed": "mine", "shared/b": "mine", "clash": "mine", "swapped": "->copy", "copy/a": "1"}.write(t, home)
	second := files{
		"same": "1", "follows": "2", "changed": "2", "deleted": "2", "link": "->/abs/2", "new/a": "2", "clash": "2",
		"gone/a": "2", "gone/b": "2", "swapped/b": "2", "to-file": "2", "to-dir/a": "2", "odd \n\xff name": "2",
	}
	want := files{
		"same": "1", "follows": "2", "changed": "mine", "dropped-changed": "mine", "link": "->/abs/2", "new/a": "2", "clash": "mine",
		"shared/b": "mine", "swapped": "->copy", "copy/a": "1", "to-file": "2", "to-dir/a": "2", "odd \n\xff name": "2",
	}
	for range 2 {
		if r := start(t, j, below("home/dev", second)); r.NotKept != "" {
			t.Error(r.NotKept)
		}
		wantFiles(t, home, want)
	}
}

func TestFilesOfAHomeWithoutARecordCountAsChanged(t *testing.T) {
	j := newJob(t, "/app")
	files{"equal": "1", "work": "mine"}.write(t, j.at(homeFolder))
	start(t, j, files{"app/equal": "1", "app/added": "1"})
	start(t, j, files{"app/equal": "2", "app/added": "2"})
	wantFiles(t, j.at(homeFolder), files{"equal": "1", "work": "mine", "added": "2"})
}

func TestAVolumeIsFilledOnce(t *testing.T) {
	j := newJob(t, "/data", "/data", "/data/db", "/etc/my app", "/nowhere")
	start(t, j, files{"data/top": "1", "data/db/seed": "1", "etc/my app/conf": "1"})
	start(t, j, files{"data/top": "2", "data/db/seed": "2", "data/db/more": "2", "etc/my app/conf": "2"})
	wantFiles(t, j.at(homeFolder), files{"top": "2", "db/seed": "1"})
	wantFiles(t, j.at(volumesFolder), files{"etc%2Fmy%20app/conf": "1", "nowhere/": ""})
}

func TestAVolumeMovesIntoAHomeThatMovesAboveIt(t *testing.T) {
	for _, home := range []string{"/var/lib/db", "/var/lib/db/data"} {
		j := newJob(t, "", "/var/lib/db/data")
		image := files{"var/lib/db/data/": ""}
		start(t, j, image)
		files{"rows": "mine"}.write(t, j.at(Folder(DefaultHome, "/var/lib/db/data")))
		j.Home = home
		if r := start(t, j, image); r.NotKept != "" {
			t.Error(r.NotKept)
		}
		wantFiles(t, j.at(Folder(home, "/var/lib/db/data")), files{"rows": "mine"})
	}
}

func TestFilesThatAreNoLongerMountedAreReported(t *testing.T) {
	j := newJob(t, "", "/data")
	start(t, j, files{"data/rows": "1"})
	files{"notes": "mine"}.write(t, j.at(homeFolder))
	j.Home = "/data"
	if r := start(t, j, nil); !strings.Contains(r.NotKept, "switch back to the earlier spec.runtime.home.path") {
		t.Errorf("after the home took the volume's path: %q", r.NotKept)
	}
	j.Home, j.Declared = "", nil
	if r := start(t, j, nil); !strings.Contains(r.NotKept, "the files in /data are kept but not mounted") {
		t.Errorf("after the image dropped the volume: %q", r.NotKept)
	}
	wantFiles(t, j.at(volumesFolder), files{"data/rows": "1"})
}

func TestAVolumeThatThePodDoesNotMountStopsTheStart(t *testing.T) {
	j := newJob(t, "/home", "/var/run/db")
	j.Mounts.Passing = []string{"/data", "/home", "/home/data", "/run/db"}
	r := start(t, j, files{"var/run": "->../run", "run/db/": ""})
	if diff := cmp.Diff([]string{"/data", "/home/data"}, r.Missing); diff != "" {
		t.Errorf("-want, +have:\n%s", diff)
	}
	wantFiles(t, j.Volume, files{})
}

func mountSmallVolume(t *testing.T) string {
	t.Helper()
	return needs.Disk(t, "ext4", "8M")
}

func TestOversizedImageFilesFailOnlyANewVolume(t *testing.T) {
	big := strings.Repeat("x", 9*mebi)
	for name, image := range map[string]files{"home": {"app/big": big}, "volume": {"data/big": big}} {
		t.Run(name, func(t *testing.T) {
			const remedy = "free: set spec.runtime.home.size to 256Mi"
			j := newJob(t, "/app", "/data")
			j.Volume = mountSmallVolume(t)
			j.Image = t.TempDir()
			image.write(t, j.Image)
			for range 2 {
				if _, err := Prepare(*j); err == nil || !strings.Contains(err.Error(), remedy) {
					t.Errorf("on a new volume: %v", err)
				}
			}
			j.Volume = mountSmallVolume(t)
			files{"work": "mine"}.write(t, j.at(homeFolder))
			if r := start(t, j, image); !strings.Contains(r.NotKept, remedy) {
				t.Errorf("on a volume that has served: %q", r.NotKept)
			}
			wantFiles(t, j.at(homeFolder), files{"work": "mine"})
		})
	}
}

func TestNonPersistentDirectoryIsReported(t *testing.T) {
	image := t.TempDir()
	files{"root/": "", "home/dev/": "", "app/": ""}.write(t, image)
	root, dev := Account{"root", "/root"}, Account{"dev", "/home/dev"}
	for name, tc := range map[string]struct {
		job  Job
		want string
	}{
		"the account's home":   {Job{Account: dev}, "to keep it, set spec.runtime.home.path: /home/dev"},
		"the working dir":      {Job{Account: Account{"app", "/nonexistent"}, WorkingDir: "/app"}, "home.path: /app"},
		"a home elsewhere":     {Job{Account: dev, Home: "/app"}, "to keep it instead of the data in /app"},
		"a server's data":      {Job{Account: root, Home: "/app"}, ""},
		"kept by the home":     {Job{Account: dev, Home: "/home"}, ""},
		"kept by a VOLUME":     {Job{Account: dev, Declared: []string{"/home/dev"}, WorkingDir: "/"}, ""},
		"a user without entry": {Job{WorkingDir: "/"}, ""},
	} {
		tc.job.Image = image
		if have := tc.job.NotKept(); !strings.Contains(have, tc.want) || tc.want == "" && have != "" {
			t.Errorf("%s: have %q, want %q", name, have, tc.want)
		}
	}
}

// sshd rejects the keys in a home that other users can write to.
func TestHomeIsOwnedOnlyByItsUser(t *testing.T) {
	j := newJob(t, "/home/dev")
	if volume := os.Getenv("VOLUME_OF_ROOT"); volume != "" {
		j.Volume = volume
	} else {
		files{"work/a": "mine"}.write(t, j.at(homeFolder))
		check(t, os.Chmod(j.at(homeFolder), 0o777|fs.ModeSetgid))
	}
	j.Account = Account{"dev", "/home/dev"}
	start(t, j, files{"home/dev/.profile": "1"})
	wantFiles(t, j.at(homeFolder), files{"work/a": "mine", ".profile": "1"})
	info, err := os.Stat(j.at(homeFolder))
	check(t, err)
	if int(statOf(info).Uid) != os.Getuid() || info.Mode() != fs.ModeDir|0o755 {
		t.Errorf("user %d has a home of user %d with %s", os.Getuid(), statOf(info).Uid, info.Mode())
	}
}

// This test repeats the previous one as user 1000, on a home as the kubelet creates it.
func TestAUserTakesOverAHomeThatRootOwns(t *testing.T) {
	needs.Root(t, "act as another user")
	volume := t.TempDir()
	files{"image/work/a": "mine"}.write(t, volume)
	check(t, os.Chown(volume+"/image/work", 1000, 1000))
	for _, dir := range []string{filepath.Dir(volume), volume, volume + "/image"} {
		check(t, os.Chmod(dir, 0o777))
	}
	program, err := os.ReadFile("/proc/self/exe")
	check(t, err)
	check(t, os.WriteFile(volume+"/test", program, 0o755))
	cmd := exec.Command(volume+"/test", "-test.run=^TestHomeIsOwnedOnlyByItsUser$")
	cmd.Dir, cmd.Env = volume, []string{"VOLUME_OF_ROOT=" + volume}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 1000, Gid: 1000}}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("as user 1000: %v\n%s", err, out)
	}
}

func TestAnInterruptedTakeOverLosesNothing(t *testing.T) {
	j := newJob(t, "/app")
	files{homeFolder + "/a": "1", nextHome + "/b": "2"}.write(t, j.Volume)
	start(t, j, nil)
	wantFiles(t, j.at(homeFolder), files{"a": "1", "b": "2"})
}

// FuzzAVolumeStaysInItsFolder checks that any path that an image declares or a pod reports is mounted from its own directory.
func FuzzAVolumeStaysInItsFolder(f *testing.F) {
	for _, seed := range []string{"/data/", "data", "/../..", "/home/steading/../x", "/a%2Fb", "/sys/fs/cgroup", "/a\nb", "/home/steading2"} {
		f.Add(seed, "/a/b")
	}
	f.Fuzz(func(t *testing.T, a, b string) {
		folders, all := map[string]bool{}, Clean([]string{a, b})
		for _, volume := range all {
			folder := Folder(DefaultHome, volume)
			if !filepath.IsLocal(folder) || folder != filepath.Clean(folder) || !within(folder, homeFolder, volumesFolder) || folder == volumesFolder {
				t.Errorf("%q is kept in %q", volume, folder)
			}
			folders[folder] = true
		}
		if len(folders) != len(all) {
			t.Errorf("%q share the folder %q", all, slices.Collect(maps.Keys(folders)))
		}
	})
}

func TestAccountHomeIsPersistedAndUpdatedFromTheImage(t *testing.T) {
	j := newJob(t, "/workspaces")
	j.Account, j.KeepAccount = Account{Name: "ada", Home: "/home/ada"}, true
	if report := start(t, j, files{"home/ada/.profile": "1"}); !slices.Equal(report.Missing, []string{"/home/ada"}) {
		t.Fatalf("want the home to be asked for: %+v", report)
	}
	j.Declared = []string{"/home/ada"}
	start(t, j, files{"home/ada/.profile": "1", "home/ada/tool": "1"})
	folder := filepath.Join(j.Volume, Folder(j.Home, "/home/ada"))
	files{".profile": "mine"}.write(t, folder)
	if report := start(t, j, files{"home/ada/.profile": "2", "home/ada/tool": "2"}); report.NotKept != "" {
		t.Error(report.NotKept)
	}
	wantFiles(t, folder, files{".profile": "mine", "tool": "2"})
}
