package process

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

const (
	probeScript = `echo; echo $(uname -sm) $(id -u)`
	// installScript writes its input to the file $1, if its SHA-256 is $2.
	installScript = `umask 022; mkdir -p "${1%/*}"; partial="$1.$$"; trap 'rm -f "$partial"' EXIT; cat >"$partial"; ` +
		`echo "$2  $partial" | sha256sum -c >/dev/null; chmod 700 "$partial"; sync "$partial"; mv "$partial" "$1"`
)

var architectures = map[string]string{"Linux x86_64": "amd64", "Linux aarch64": "arm64"}

// startShim returns a connection to this version's shim, which it uploads if the node does not have it.
func (e *Engine) startShim(client *ssh.Client) (conn net.Conn, architecture string, err error) {
	answer, err := run(client, nil, "sh", "-c", probeScript)
	if err != nil {
		return nil, "", unsupportedIfExited(err, "a POSIX shell for user "+e.login.User())
	}
	system := strings.TrimSpace(strings.TrimRight(answer, "0123456789"))
	var sudo []string
	if !strings.HasSuffix(answer, " 0") {
		sudo = []string{"sudo", "-n"}
	}
	architecture = architectures[system]
	shim, digest, err := e.openShim(architecture)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, "", fmt.Errorf("%w: this build of provider-engine has no shim for %q", engine.ErrUnsupported, system)
	}
	if err != nil {
		return nil, "", err
	}
	defer shim.Close() //nolint:errcheck // Nothing is written through this handle.
	program := e.options.Root + "/bin/shim-" + digest[:32]
	command := slices.Concat(sudo, []string{program, "serve", e.options.Root})
	if conn, err = serve(client, command); err == nil {
		return conn, architecture, nil
	}
	if _, err := run(client, shim, slices.Concat(sudo, []string{"sh", "-ec", installScript, "sh", program, digest})...); err != nil {
		return nil, "", unsupportedIfExited(err, "root access (directly or through sudo without a password) and free disk space in "+e.options.Root)
	}
	conn, err = serve(client, command)
	return conn, architecture, unsupportedIfExited(err, "to write and execute files in "+e.options.Root)
}

// unsupportedIfExited wraps the error of a failed remote command in [engine.ErrUnsupported], with the requirement that the machine does not
// meet. It returns other errors, such as a broken connection, unchanged.
func unsupportedIfExited(err error, need string) error {
	if exit := new(ssh.ExitError); errors.As(err, &exit) {
		return fmt.Errorf("%w: it needs %s: %w", engine.ErrUnsupported, need, err)
	}
	return err
}

func (e *Engine) openShim(architecture string) (shim *os.File, digest string, err error) {
	folder := e.options.Shims
	if folder == "" {
		self, err := os.Executable()
		if err != nil {
			return nil, "", err
		}
		folder = filepath.Dir(self)
	}
	if shim, err = os.Open(filepath.Join(folder, "steading-shim-"+architecture)); err != nil { //nolint:gosec // One of our architectures.
		return nil, "", err
	}
	hash := sha256.New()
	if _, err = io.Copy(hash, shim); err == nil {
		_, err = shim.Seek(0, io.SeekStart)
	}
	if err != nil {
		return nil, "", errors.Join(err, shim.Close())
	}
	return shim, hex.EncodeToString(hash.Sum(nil)), nil
}

// serve starts the shim, and waits for its greeting.
func serve(client *ssh.Client, command []string) (net.Conn, error) {
	session, err := client.NewSession()
	if err != nil {
		return nil, err
	}
	stderr := &lastLine{}
	session.Stderr = stderr
	stdin, inErr := session.StdinPipe()
	stdout, outErr := session.StdoutPipe()
	if err := errors.Join(inErr, outErr, session.Start(commandLine(command))); err != nil {
		return nil, err
	}
	for lines := bufio.NewReader(stdout); ; {
		line, err := lines.ReadSlice('\n')
		if bytes.HasSuffix(line, []byte(wire.Greeting)) {
			return wire.Conn(lines, stdin, client), nil
		}
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			if exit := session.Wait(); exit != nil {
				err = exit
			}
			return nil, fmt.Errorf("the shim did not start: %w: %s", err, stderr)
		}
	}
}
