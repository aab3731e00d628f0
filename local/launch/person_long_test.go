//go:build long && node

package launch

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/harness/needs"
)

// ordinary is a UID and GID that own nothing on this machine.
const ordinary = "4242"

// prepareHome is a script that fills the home directory $1 of the user $2 with a clone of the repository, and with a copy-on-write view of
// Go's cache $3. Without the cache, Go would compile for a quarter of an hour.
const prepareHome = `cd ../..
mkdir -p "$1/clone" "$1/tmp" "$1/go/pkg/mod" "$1/.cache/go-build" "$1/compiled"
git ls-files -z -co --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$1/clone"
cd "$1"
for folder in "$3"/??; do mkdir "compiled/${folder##*/}"; done
date +%s >compiled/trim.txt
chown -R "$2:$2" .
mkdir work
mount -t overlay -o "lowerdir=$3,upperdir=$1/compiled,workdir=$1/work" overlay .cache/go-build`

// A person is a test user whose home contains only a clone of the repository.
type person struct {
	*testing.T
	home string
	// shell runs a script as root on the user's machine.
	shell func(script string, args ...string) (string, error)
}

func newPerson(t *testing.T) person {
	t.Helper()
	needs.Root(t, "act as another user")
	home, err := os.MkdirTemp("", "steading-user-") //nolint:usetesting // Only root may enter the folders of t.TempDir.
	must(t, err)
	t.Cleanup(func() {
		_ = exec.Command("umount", "--lazy", home+"/.cache/go-build").Run()
		_ = os.RemoveAll(home)
	})
	output(t, "sh", "-ec", prepareHome, "sh", home, ordinary, output(t, "go", "env", "GOCACHE"))
	return person{T: t, home: home}
}

// types runs command lines in the user's clone of the repository, and checks that their output contains each of texts.
func (u person) types(lines string, texts ...string) string {
	u.Helper()
	// ssh and sudo need a user name. It is defined in a passwd file that is visible only to these commands.
	const become = `{ cat /etc/passwd; echo "ada:*:$1:$1::$2:/bin/bash"; } >"$2/passwd"
exec unshare --mount sh -ec 'mount --bind "$2/passwd" /etc/passwd; mount --bind -o ro "$5" "$2/go/pkg/mod"; cd "$2/clone"
exec setpriv --reuid="$1" --regid="$1" --clear-groups env -i HOME="$2" TMPDIR="$2/tmp" PATH="$3" STEADING_SOURCES=conda,build STEADING_BUILDS=false bash -ec "$4"' sh "$@"`
	path := filepath.Join(output(u.T, "go", "env", "GOROOT"), "bin") + ":/usr/local/bin:/usr/bin:/bin"
	out, err := u.shell(become, ordinary, u.home, path, lines, output(u.T, "go", "env", "GOMODCACHE"))
	if err != nil {
		u.Fatalf("%s: %v", lines, err)
	}
	for _, text := range texts {
		if !strings.Contains(out, text) {
			u.Fatalf("%s: want %q in:\n%s", lines, text, out)
		}
	}
	return out
}

// survives stores a file in the first example, runs the commands crash and resume, and expects the file at the same URL and with the same
// kubeconfig. up is the output of the first make up.
func (u person) survives(up, crash, resume string) {
	u.Helper()
	inHello := exports(up) + "kubectl-steading exec globex/hello -- sh -c "
	u.types(inHello + `'echo paid >~/orders && sync ~/orders'`)
	u.types(crash + "; while make status; do sleep 1; done")
	u.Log(u.types(resume, "Resuming the stopped platform", "The first example is running at"))
	u.types(visitHello(up), "Hello from Steading")
	u.types(inHello+`'cat ~/orders'`, "paid")
}

// foreignFiles is a script that lists the files in the home directory $1 that the user $2 does not own. A file from the machine's Go cache
// $3 is an exception, because it keeps its owner when Go updates its timestamp.
const foreignFiles = `cd "$1"
find . -xdev -path ./work -prune -o ! -user "$2" ! -path ./passwd -print | while read -r file; do
	test -e "$3/${file#./compiled/}" || echo "$file"
done`

// wantOwnHome expects that the user owns all files in the home.
func (u person) wantOwnHome() {
	u.Helper()
	if foreign := output(u.T, "sh", "-ec", foreignFiles, "sh", u.home, ordinary, output(u.T, "go", "env", "GOCACHE")); foreign != "" {
		u.Errorf("these files are not the user's:\n%s", foreign)
	}
}

// exports returns the export lines that make up prints for the user to paste.
func exports(printed string) string {
	return strings.Join(regexp.MustCompile(`(?m)^export .*\n`).FindAllString(strings.ReplaceAll(printed, "\r", ""), -1), "")
}

// visitHello returns a command that fetches the URL of the first example.
func visitHello(printed string) string {
	return "curl -fsS --retry 60 --retry-delay 1 --retry-all-errors " + regexp.MustCompile(`http://web\.globex-hello\.localhost:\d+`).FindString(printed)
}

func output(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, err := exec.Command(program, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %q: %v\n%s", program, args, err, out)
	}
	return strings.TrimSpace(string(out))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
