package volumearchive

import (
	"archive/tar"
	"bytes"
	"errors"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/test/harness/needs"
)

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func sh(t *testing.T, dir, script string, stdin ...byte) string {
	t.Helper()
	cmd := exec.Command("sh", "-ec", script)
	cmd.Dir, cmd.Stdin, cmd.Env = dir, bytes.NewReader(stdin), append(os.Environ(), "LC_ALL=C")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return string(out)
}

// tempDir returns a temporary folder that can be removed even if it contains read-only folders.
func tempDir(t *testing.T) string {
	dir := t.TempDir()
	t.Cleanup(func() { sh(t, dir, "chmod -R u+w .") })
	return dir
}

func atRest(t *testing.T, p *Packer) *bytes.Buffer {
	t.Helper()
	var archive bytes.Buffer
	_, err := p.Pass(t.Context(), &archive, AtRest)
	check(t, errors.Join(err, p.Close(&archive)))
	return &archive
}

func layersOf(archives ...*bytes.Buffer) (all []Layer) {
	for _, a := range archives {
		all = append(all, func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(a.Bytes())), nil })
	}
	return all
}

func restore(t *testing.T, dir string, archives ...*bytes.Buffer) {
	t.Helper()
	check(t, MayRestore(dir))
	_, err := Restore(t.Context(), dir, layersOf(archives...)...)
	check(t, err)
}

const oddFiles = `
long=$(printf %0200d 0)
mkdir -p empty read-only/deep "$long/$long" shared
head -c 700001 /dev/urandom >read-only/deep/random
for name in 'größe 日本' "$(printf 'two\nlines')" "$(printf 'latin\351')" -rf ..dots "$long/$long/$long"; do echo x >"./$name"; done
: >nothing
truncate -s 9000001 sparse; echo middle >>sparse; truncate -s 20M sparse
ln read-only/deep/random hard; ln -s /nowhere dangling; ln -s .. up; mkfifo pipe
echo x >setuid
if [ "$(id -u)" = 0 ]; then chown -h 3000000:4321 setuid dangling shared; fi
chmod 4750 setuid; chmod 3775 shared; chmod -R a-w read-only
touch -h -d '2001-02-03 04:05:06.123456789' dangling empty nothing`

const listing = `find . -mindepth 1 -printf '%p %y %m %U:%G %n %T@ %l\n' | sort; find . -type f -exec cksum {} + | sort`

func TestAVolumeIsRestoredUnchanged(t *testing.T) {
	onDisk(t)
	from, to, byTar := tempDir(t), tempDir(t), tempDir(t)
	sh(t, from, oddFiles)
	noXattrs := unix.Setxattr(from+"/nothing", "user.note", []byte("a\x00b"), 0)
	sh(t, to, "mkdir -p later/deep nothing; chmod -R a-w later; ln -s "+from+" link")
	want := sh(t, from, listing)

	dump := atRest(t, NewPacker(from, nil))
	restore(t, to, dump)
	if dump.Len() > 2<<20 {
		t.Errorf("the archive has %d bytes, so it has the holes too", dump.Len())
	}
	sh(t, byTar, "tar -xp", dump.Bytes()...)
	for name, dir := range map[string]string{"the original": from, "restored": to, "unpacked by tar": byTar} {
		if diff := cmp.Diff(want, sh(t, dir, listing)); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", name, diff)
		}
	}
	var before, after unix.Stat_t
	check(t, errors.Join(unix.Stat(from+"/sparse", &before), unix.Stat(to+"/sparse", &after)))
	if after.Blocks > before.Blocks+2048 {
		t.Errorf("the sparse file took %d blocks, and now takes %d", before.Blocks, after.Blocks)
	}
	note := make([]byte, 3)
	if _, err := unix.Getxattr(to+"/nothing", "user.note", note); noXattrs == nil && string(note) != "a\x00b" {
		t.Errorf("the attribute is %q: %v", note, err)
	}
}

func TestOwnersAreRestored(t *testing.T) {
	needs.Root(t, "change a file's owner")
	from, to := tempDir(t), tempDir(t)
	sh(t, from, oddFiles)
	restore(t, to, atRest(t, NewPacker(from, nil)))
	const want = "3000000:4321 4750\n3000000:4321 777\n3000000:4321 3775\n"
	if got := sh(t, to, "stat -c '%u:%g %a' setuid dangling shared"); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestExclusions(t *testing.T) {
	dir := t.TempDir()
	sh(t, dir, "mkdir -p lost+found .steading-agent/1 cache a/cache a/node_modules/x a/lost+found; touch a/x.log")
	dump := atRest(t, NewPacker(dir, []string{"/cache", "node_modules/", "*.log", ".*"}))
	if got := sh(t, dir, "tar -t | sort | xargs", dump.Bytes()...); got != "./ ./a/ ./a/cache/ ./a/lost+found/\n" {
		t.Errorf("got %s", got)
	}
}

// FuzzUnpack restores archives with a member for each word "TYPE:NAME:TARGET". Nothing outside the volume may change.
func FuzzUnpack(f *testing.F) {
	for _, seed := range []string{"0:../x:", "2:up:.. 0:up/x:", "2:x:../beside 0:x:", "1:x:../beside", "2:up:.. 1:x:up/beside", "2:up:.. 5:up/: 0:up/x:", "5:a/: 6:a/b:",
		"5:a/: 5:./: 2:a:.. 0:a/x:", "2:a:.. 5:./: D:a/: 0:a/beside:", "0:x: 1:x:x"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, members string) {
		var dump bytes.Buffer
		w, dir := tar.NewWriter(&dump), t.TempDir()
		for word := range strings.FieldsSeq("5:./: " + members) {
			// Skip names that could escape the test's folder if the code under test had a bug.
			if parts := strings.Split(word, ":"); len(parts) == 3 && !strings.Contains(word, ":/") && strings.Count(members, "..") < 2 {
				_ = w.WriteHeader(&tar.Header{Typeflag: word[0], Name: parts[1], Linkname: parts[2], Mode: 0o777})
			}
		}
		var before, after unix.Stat_t
		check(t, errors.Join(os.Mkdir(dir+"/volume", 0o700), os.WriteFile(dir+"/beside", []byte("x"), 0o600), unix.Stat(dir+"/beside", &before)))
		_, _ = List(t.Context(), layersOf(&dump)...)
		_, _ = Restore(t.Context(), dir+"/volume", Stream(&dump))
		entries, err := os.ReadDir(dir)
		check(t, errors.Join(err, unix.Stat(dir+"/beside", &after)))
		if before.Blocks = after.Blocks; len(entries) != 2 || before != after {
			t.Errorf("beside the volume are now %v, %+v", entries, after)
		}
	})
}

func TestChangesAreDetectedOnAFileSystemThatIsNotTracked(t *testing.T) {
	for script, want := range map[string]bool{"true": true, "echo more >>deep/file": false, "rm deep/file": false, ": >deep/new": false} {
		dir := tempDir(t)
		sh(t, dir, "mkdir deep; echo one >deep/file")
		p := NewPacker(dir, nil)
		p.tracks = false
		_, err := p.Pass(t.Context(), io.Discard, Unverified)
		check(t, err)
		sh(t, dir, script)
		if same, err := p.Unchanged(t.Context()); same != want || err != nil {
			t.Errorf("after %q, the volume is unchanged: %t, %v", script, same, err)
		}
	}
}
