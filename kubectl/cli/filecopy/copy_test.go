//go:build linux

// These tests check the copies with GNU's command-line tools.

package filecopy

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/pkg/sftp"

	"github.com/steading-dev/steading/agent/filestream"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// serve serves the local file system through the agent's SFTP server.
func serve(t *testing.T) Remote {
	t.Helper()
	near, far := net.Pipe()
	server, err := sftp.NewServer(far)
	must(t, err)
	go server.Serve() //nolint:errcheck // Serve returns when the pipe is closed.
	client, err := sftp.NewClientPipe(near, countingConn{near, &sftpWrites})
	must(t, err)
	t.Cleanup(func() { _ = near.Close() })
	return Remote{Client: client, OpenStream: func(subsystem string) (filestream.Stream, error) {
		ends, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
		if err != nil {
			return nil, err
		}
		go func() {
			far := os.NewFile(uintptr(ends[1]), "server")
			_ = errors.Join(filestream.Servers[subsystem](far), far.Close())
		}()
		return socket{os.NewFile(uintptr(ends[0]), "client")}, nil
	}}
}

type socket struct{ *os.File }

func (s socket) CloseWrite() error { return syscall.Shutdown(int(s.Fd()), syscall.SHUT_WR) }

// A countingConn counts the writes to a connection.
type countingConn struct {
	net.Conn
	writes *atomic.Int64
}

func (c countingConn) Write(p []byte) (int, error) {
	c.writes.Add(1)
	return c.Conn.Write(p)
}

// sftpWrites counts the writes of all SFTP clients.
var sftpWrites atomic.Int64

func TestSmallFilesNeedNoRequestOfTheirOwn(t *testing.T) {
	t.Chdir(t.TempDir())
	sh(t, "mkdir -p src/sub; for i in $(seq 200); do echo $i >src/sub/$i; done; touch -d 2020-02-02 src/sub/1; chmod 751 src/sub/1")
	onlySFTP := Remote{Client: serve(t).Client, OpenStream: func(string) (filestream.Stream, error) { return nil, errors.ErrUnsupported }}
	for name, sides := range map[string][2]Side{"up": {Local{}, serve(t)}, "down": {serve(t), Local{}}, "sftp": {Local{}, onlySFTP}} {
		for range 2 { // The second copy replaces the files.
			sftpWrites.Store(0)
			must(t, Job{From: sides[0], To: sides[1], Sources: []string{"src/."}, Destination: name, Progress: io.Discard}.Run(t.Context()))
			if got := sh(t, "diff -r src "+name+"; cd "+name+"/sub; stat -c %a 1; date -r 1 +%F"); got != "751 2020-02-02" {
				t.Errorf("%s: the file has %s", name, got)
			}
			if writes := sftpWrites.Load(); (writes > 200) != (name == "sftp") {
				t.Errorf("%s: the SFTP client wrote %d times", name, writes)
			}
		}
	}
}

func sh(t *testing.T, script string) string {
	t.Helper()
	out, err := exec.Command("sh", "-ec", script).CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v: %s", script, err, out)
	}
	return strings.Join(strings.Fields(string(out)), " ")
}

func TestCopiesInBothDirections(t *testing.T) {
	const tree = `mkdir -p src/sub/empty there; head -c 3000000 /dev/urandom >src/big; echo run >'src/sub/a b'; : >src/none
		chmod 750 'src/sub/a b' src/sub; ln -s sub/nowhere src/link; touch -d 2020-02-02 src/big src/sub; echo old >there/big; `
	for name, tc := range map[string]struct{ before, args, check, want, err string }{
		"a folder gets a new name": {
			args: "src new", want: "750 750 2020-02-02 2020-02-02",
			check: "diff -r --no-dereference src new; stat -c %a new/sub 'new/sub/a b'; date -r new/big +%F; date -r new/sub +%F",
		},
		"a folder goes into a folder": {args: "src/ there", check: "diff -r --no-dereference src there/src"},
		"what a folder holds":         {args: "src/. there", check: "diff -r --no-dereference src there"},
		"several files":               {args: "src/big src/none there", check: "cmp src/big there/big; ls -A there", want: "big none"},
		"onto a link":                 {before: "ln -s there/big to", args: "src/big to", check: "cmp src/big there/big; test -L to"},
		"a missing source":            {args: "nothing there", err: "cannot read nothing"},
		"a missing folder":            {args: "src/big new/", err: "there is no directory new/"},
		"a missing parent":            {args: "src/big no/new", err: "there is no directory no/ to copy into"},
		"a pattern":                   {args: "src/b* there", err: "cp does not expand wildcards"},
		"a folder onto a file":        {args: "src there/big", err: "is a file or a link", check: "cat there/big", want: "old"},
		"two files of one name":       {args: "src/big there/big .", err: "another source was copied to", check: "cmp src/big big"},
		"a pipe is named":             {before: "mkfifo src/pipe", args: "src new", err: "src/pipe is not copied", check: "cmp src/big new/big"},
		"a link below is replaced": {
			before: "echo mine >outside; ln -sf ../outside there/big", args: "src/. there",
			check: "cmp src/big there/big; cat outside", want: "mine",
		},
		"a folder below stays": {
			before: "mkdir there/none", args: "src/. there", err: "src/none is not copied", check: "cmp 'src/sub/a b' 'there/sub/a b'",
		},
		"a link below is no folder": {
			before: "mkdir outside; ln -s ../outside there/sub", args: "src/. there", err: "is a file or a link", check: "ls -A outside",
		},
	} {
		for direction, sides := range map[string][2]Side{"up": {Local{}, serve(t)}, "down": {serve(t), Local{}}} {
			t.Run(name+" "+direction, func(t *testing.T) {
				t.Chdir(t.TempDir())
				sh(t, tree+tc.before)
				args, said := strings.Fields(tc.args), &strings.Builder{}
				last := len(args) - 1
				err := Job{From: sides[0], To: sides[1], Sources: args[:last], Destination: args[last], Progress: said}.Run(t.Context())
				if (err == nil) != (tc.err == "") || err != nil && !strings.Contains(err.Error(), tc.err) {
					t.Fatalf("got %v, want %q", err, tc.err)
				}
				if got := sh(t, tc.check+"\nfind . -name '.steading-*'"); got != tc.want {
					t.Errorf("got %q, want %q", got, tc.want)
				}
				if err == nil && (!strings.Contains(said.String(), ", 2.9Mi, in ") || !strings.Contains(said.String(), "Copied")) {
					t.Errorf("the progress is %q", said)
				}
			})
		}
	}
}

type cutting struct {
	io.Writer
	cut func()
}

// cutOnWrite is a destination that closes the connection to the source on the first write.
type cutOnWrite struct {
	Local
	cut func()
}

func (c cutting) Write(p []byte) (int, error) {
	c.cut()
	return c.Writer.Write(p)
}

func (c cutOnWrite) create(name string, flags int) (io.WriteCloser, error) {
	f, err := c.Local.create(name, flags)
	return struct {
		io.Writer
		io.Closer
	}{cutting{f, c.cut}, f}, err
}

func TestInterruptedDownloadLeavesNoFile(t *testing.T) {
	t.Chdir(t.TempDir())
	sh(t, "truncate -s 100M big")
	from := serve(t)
	to := cutOnWrite{cut: func() { _ = from.Close() }}
	err := Job{From: from, To: to, Sources: []string{"big"}, Destination: "part", Progress: io.Discard}.Run(t.Context())
	if left := sh(t, "ls -A"); err == nil || left != "big" {
		t.Errorf("got %v, and the files %q", err, left)
	}
}

// faulty is a Side that lists a name that escapes its directory, and whose files are endless.
type faulty struct {
	Local
	opened func()
}

type renamed struct{ fs.FileInfo }

func (renamed) Name() string { return "../escaped" }

func (f faulty) ReadDir(name string) ([]fs.FileInfo, error) {
	entries, err := f.Local.ReadDir(name)
	return []fs.FileInfo{renamed{entries[0]}}, err
}

func (f faulty) open(string) (io.ReadCloser, error) {
	f.opened()
	return io.NopCloser(rand.Reader), nil
}

func TestAFaultySourceLeavesTheDestinationUnchanged(t *testing.T) {
	t.Chdir(t.TempDir())
	sh(t, "mkdir src there; echo new >src/file; echo old >there/file")
	for _, to := range []Side{Local{}, serve(t)} {
		ctx, interrupt := context.WithCancel(t.Context())
		job := Job{From: faulty{opened: interrupt}, To: to, Sources: []string{"src/."}, Destination: "there", Progress: io.Discard}
		if err := job.Run(ctx); err == nil || !strings.Contains(err.Error(), "the file name is not valid") {
			t.Errorf("a name that leads elsewhere: %v", err)
		}
		job.Sources = []string{"src/file"}
		if err := job.Run(ctx); !errors.Is(err, context.Canceled) {
			t.Errorf("an interrupt: %v", err)
		}
		content, err := os.ReadFile(filepath.Join("there", "file"))
		if left := sh(t, "ls -A . there"); err != nil || string(content) != "old\n" || left != ".: src there there: file" {
			t.Errorf("the file holds %q, %v; the folders %q", content, err, left)
		}
	}
}

func TestFilesFromWindowsGetPermissionsByTheirContent(t *testing.T) {
	t.Chdir(t.TempDir())
	sh(t, `mkdir src; echo '#!/bin/sh' >src/run; printf '\177ELF' >src/tool; echo '-----BEGIN OPENSSH PRIVATE KEY-----' >src/key; : >src/notes
		chmod 777 src; chmod 666 src/*`)
	must(t, Job{From: Local{System: "windows"}, To: serve(t), Sources: []string{"src"}, Destination: "new", Progress: io.Discard}.Run(t.Context()))
	if got := sh(t, "cd new; stat -c %a . run tool key notes"); got != "755 755 755 600 644" {
		t.Errorf("the folder, a script, a program, a key and a text have %s", got)
	}
}
