package hosts

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/steading-dev/steading/local"
)

//go:embed wine.sh
var wineScript string

// enterWine runs a command in Wine's root file system. Its arguments are that file system, the directory with the state, the working
// directory and the command. Each step replaces the process, so that signals reach the command.
const enterWine = `mount -t proc proc "$1/proc" && mount --rbind /dev "$1/dev" && mount --bind "$2" "$1/wine" && mount --bind "$2/tmp" "$1/tmp" &&
root=$1 dir=$3 && shift 3 && exec /usr/sbin/chroot "$root" env -C "$dir" "$@"`

const (
	wineProgram = "/usr/lib/wine/wine64"
	wineServer  = "/usr/lib/wine/wineserver64"
	driveC      = "prefix/drive_c"
)

// Wine runs Windows binaries on this machine's network.
type Wine struct {
	root, dir string
}

// StartWine creates a new drive C: in dir, and starts Wine's server. It downloads Wine into the cache if necessary.
func StartWine(ctx context.Context, progress func(string), dir string) (*Wine, error) {
	if os.Geteuid() != 0 || runtime.GOARCH != "amd64" {
		return nil, errors.New("cannot start Wine: run this as root on amd64")
	}
	cache, err := local.CacheDir("wine")
	if err != nil {
		return nil, err
	}
	w := &Wine{root: filepath.Join(cache, fmt.Sprintf("%.8x", sha256.Sum256([]byte(wineScript)))), dir: dir}
	if _, err := os.Stat(w.root); err != nil {
		progress("downloading the Wine of Debian 13")
		if out, err := exec.CommandContext(ctx, "sh", "-c", wineScript, "sh", w.root).CombinedOutput(); err != nil { //nolint:gosec // Our script.
			return nil, fmt.Errorf("cannot download Wine: %w: %s", err, tail(out))
		}
	}
	if err := errors.Join(os.MkdirAll(filepath.Join(dir, "tmp"), 0o700), os.MkdirAll(filepath.Join(dir, driveC), 0o700)); err != nil {
		return nil, err
	}
	// Write to a file, because Wine's background processes would keep a pipe open.
	log, err := os.Create(filepath.Join(dir, "log")) //nolint:gosec // A test's directory.
	if err != nil {
		return nil, err
	}
	defer log.Close() //nolint:errcheck // The processes have their own descriptors.
	for _, command := range [][]string{{wineServer, "--persistent"}, {wineProgram, "wineboot", "--init"}} {
		cmd := w.enter(ctx, "/", command...)
		cmd.Stdout, cmd.Stderr = log, log
		if err := cmd.Run(); err != nil {
			out, _ := os.ReadFile(log.Name())
			return nil, errors.Join(fmt.Errorf("cannot run %s: %w: %s", command, err, tail(out)), w.Stop(ctx))
		}
	}
	return w, nil
}

// Stop terminates all Windows processes, and Wine's server.
func (w *Wine) Stop(ctx context.Context) error {
	return errors.Join(w.enter(ctx, "/", wineServer, "--kill").Run(), w.enter(ctx, "/", wineServer, "--wait").Run())
}

// Local returns this machine's path for a path on the drive C:. It returns any other text unchanged.
func (w *Wine) Local(name string) string {
	if below, ok := strings.CutPrefix(name, `C:\`); ok {
		return filepath.Join(w.dir, driveC, strings.ReplaceAll(below, `\`, "/"))
	}
	return name
}

// Command returns an unstarted Windows command that runs in dir, which is a path on the drive C:.
func (w *Wine) Command(ctx context.Context, dir string, command ...string) *exec.Cmd {
	return w.enter(ctx, "/wine"+strings.TrimPrefix(w.Local(dir), w.dir), append([]string{wineProgram}, command...)...)
}

func (w *Wine) enter(ctx context.Context, dir string, command ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "unshare", slices.Concat([]string{"--mount", "sh", "-c", enterWine, "sh", w.root, w.dir, dir}, command)...) //nolint:gosec // A test's command.
	// The overrides prevent Wine from downloading Mono and Gecko.
	cmd.Env = []string{
		"PATH=/usr/bin:/bin", "HOME=/wine", "LANG=C.UTF-8", "WINEPREFIX=/wine/prefix", "WINEDEBUG=-all", "WINEDLLOVERRIDES=mscoree,mshtml,winemenubuilder.exe=",
	}
	return cmd
}
