//go:build linux

package filesync

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/diskspace"
	"github.com/steading-dev/steading/internal/diskspace/statfs"
)

type server struct {
	volume string
	in     *decoder
	out    *encoder
	record record
	// round is nil between rounds.
	round  *round
	buffer []byte
	// keepsAlive is set once the client has requested keep-alive messages.
	keepsAlive bool
	folderMode fs.FileMode
}

// Serve applies a [Client]'s requests to the volume at the given mount path, until the input is closed or times out.
func Serve(volume string, in io.Reader, out io.Writer) error {
	err := receive(volume, 0o777, in, out) // Every service may write, whatever its user.
	switch {
	case errors.Is(err, syscall.EROFS):
		return errors.New("the project's volume is read-only after an error of its file system: run kubectl steading restart, which mounts it again")
	case isFull(err):
		return explainFull(volume)
	default:
		return err
	}
}

// explainFull returns the error for a volume that has no free blocks or inodes.
func explainFull(volume string) error {
	state, remedy := "is full", "raise "+diskspace.SizeField(names.ProjectVolume)
	if u, err := statfs.Measure(volume); err == nil && u.Inodes > 0 && u.FreeInodes == 0 && u.FreeBytes > u.Bytes/10 {
		state = fmt.Sprintf("has used all its %d inodes, which limit the number of files", u.Inodes)
	}
	return fmt.Errorf("the project's volume %s: delete files in it with kubectl steading exec, or %s and run kubectl steading up", state, remedy)
}

// ServeContexts is like [Serve], but for build contexts, whose directory modes end up in an image.
func ServeContexts(volume string, in io.Reader, out io.Writer) error {
	return receive(volume, 0o755, in, out)
}

// DataOf returns the directory of a volume that contains the synced files.
func DataOf(volume string) string { return filepath.Join(volume, dataFolder) }

func receive(volume string, folderMode fs.FileMode, in io.Reader, out io.Writer) error {
	heard := withIdleTimeout(in)
	defer heard.Close() //nolint:errcheck // Close cannot fail.
	s := &server{
		volume: volume, in: decompressing(heard), out: compressing(out), record: record{file: filepath.Join(volume, recordFile)},
		buffer: make([]byte, 64<<10), folderMode: folderMode,
	}
	if version := s.in.number(1 << 20); s.in.err == nil && version != protocol {
		return errors.New("the plugin and the platform use different file sync protocols: install the plugin version that matches the platform")
	}
	var err error
	for err == nil {
		err = s.handle(s.in.number(lastRequest))
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	if s.round != nil {
		err = errors.Join(err, s.round.end())
	}
	if diskspace.RejectsWrites(err) {
		drain(heard)
	}
	return err
}

// drainPause is how long the input must be silent to count as drained. It is shorter than pingEvery.
const drainPause = 2 * time.Second

// drain discards the rest of a round, which the client sends without waiting for responses. If the agent exited with much unread input,
// the container runtime would never end the exec, and the client would not get the error.
func drain(in io.ReadCloser) {
	silence := time.AfterFunc(drainPause, func() { _ = in.Close() })
	defer silence.Stop()
	for buffer := make([]byte, 64<<10); ; silence.Reset(drainPause) {
		if _, err := in.Read(buffer); err != nil {
			return
		}
	}
}

// withIdleTimeout returns a reader that fails after idleTimeout without input. A pod is not always notified when a connection closes.
func withIdleTimeout(in io.Reader) io.ReadCloser {
	r, w := io.Pipe()
	silence := time.AfterFunc(idleTimeout, func() { w.CloseWithError(errors.New("timed out waiting for data from the plugin")) })
	go func() {
		defer silence.Stop()
		for buffer := make([]byte, 64<<10); ; {
			n, err := in.Read(buffer)
			silence.Stop() // Pause the timeout: Write blocks while the server waits for the lock.
			if _, closed := w.Write(buffer[:n]); err != nil || closed != nil {
				w.CloseWithError(err)
				return
			}
			silence.Reset(idleTimeout)
		}
	}()
	return r
}

func (s *server) handle(request int64) error {
	switch {
	case s.in.err != nil:
		return s.in.err
	case request == requestPing:
		return nil
	case request == requestKeepAlive:
		s.keepsAlive = true
		return nil
	case request == requestBegin && s.round == nil:
		return s.begin()
	case s.round == nil:
		return errMalformed
	}
	switch request {
	case requestPut, requestPutInPlace:
		return s.put(request == requestPutInPlace)
	case requestRemove, requestRelease:
		name := s.in.path()
		if s.in.err != nil {
			return s.in.err
		}
		return s.round.remove(name, request == requestRemove)
	case requestAdopt:
		return s.adopt()
	case requestExempt:
		s.round.exempt = s.in.paths()
		return s.in.err
	case requestInside:
		return s.inside()
	case requestGet:
		return s.get()
	case requestCommit:
		return s.commit()
	default:
		return errMalformed
	}
}

func (s *server) begin() (err error) {
	stop := s.keepAlive()
	s.round, err = beginRound(s.volume, s.folderMode, &s.record)
	stop()
	if err != nil {
		return err
	}
	read, err := s.record.open()
	if err != nil {
		return fmt.Errorf("cannot read the record of synced files: %w", err)
	}
	if !read {
		s.out.number(recordKnown)
		return s.out.flush()
	}
	s.out.number(recordFollows)
	s.out.number(int64(len(s.record.entries)))
	for name, e := range s.record.entries {
		s.out.text(name)
		s.out.entry(e.Entry)
	}
	return s.out.flush()
}

// keepAlive sends keep-alive messages until stop is called, so that the client can distinguish a long wait for the lock from a dead
// connection.
func (s *server) keepAlive() (stop func()) {
	if !s.keepsAlive {
		return func() {}
	}
	over := make(chan struct{})
	var telling sync.WaitGroup
	telling.Go(func() {
		for {
			select {
			case <-over:
				return
			case <-time.After(keepAliveEvery):
				s.out.number(stillWaiting)
				_ = s.out.flush() // Ignore the error: sending the response fails too.
			}
		}
	})
	return func() {
		close(over)
		telling.Wait()
	}
}

// adopt implements [Client.Adopt]. It records the entry without a stamp, so that the next scan for changes reads the file.
func (s *server) adopt() error {
	name, e := s.in.path(), s.in.entry()
	if s.in.err == nil {
		s.round.note(name, recordEntry{Entry: e})
	}
	return s.in.err
}

func (s *server) put(inPlace bool) error {
	name, kind := s.in.path(), Kind(s.in.number(int64(Link))) //nolint:gosec // The decoder rejects values above Link.
	if kind == File {
		return s.putFile(name, inPlace)
	}
	switch target := s.in.text(); {
	case s.in.err != nil:
		return s.in.err
	case kind == Folder:
		return s.round.putFolder(name)
	case kind == Link:
		return s.round.putLink(name, target)
	default:
		return errMalformed
	}
}

func (s *server) putFile(name string, inPlace bool) error {
	// O_NONBLOCK saves four system calls, in which Go would otherwise set and clear that flag.
	f, err := os.OpenFile(s.round.incoming, os.O_RDWR|os.O_CREATE|os.O_EXCL|syscall.O_NONBLOCK, 0o600)
	if err != nil {
		return err
	}
	s.in.content(f)
	whole, e := s.in.flag(), s.in.entry()
	moved := false
	if err = s.in.err; err == nil && whole {
		e.Kind = File
		moved, err = s.round.putFile(name, e, f, inPlace)
	}
	if !moved {
		err = errors.Join(err, os.Remove(f.Name()))
	}
	// Closing the file after the rename generates the close event, under the new name, that some watchers wait for.
	return errors.Join(err, f.Close())
}

func (s *server) inside() error {
	paths := s.in.paths()
	if s.in.err != nil {
		return s.in.err
	}
	changes := s.round.inside(paths)
	s.out.number(int64(len(changes)))
	for _, c := range changes {
		s.out.text(c.Path)
		s.out.entry(c.Entry)
	}
	return s.out.flush()
}

func (s *server) get() error {
	name := s.in.path()
	if s.in.err != nil {
		return s.in.err
	}
	var content io.Reader = strings.NewReader("")
	var e Entry
	switch info := s.round.stat(name); {
	case name == extensionsPath:
		e = Entry{Kind: File, Size: lastRequest}
	case info == nil:
	case KindOf(info.Mode()) == File:
		f, err := openRegular(s.round.path(name))
		if err != nil {
			return err
		}
		defer f.Close() //nolint:errcheck // Nothing is written through this handle.
		content, e = f, entryOf(info)
	case KindOf(info.Mode()) == Link:
		target, err := os.Readlink(s.round.path(name))
		if err != nil {
			return err
		}
		content, e = strings.NewReader(target), entryOf(info)
	}
	s.out.entry(e)
	if _, failed, err := s.out.content(content, s.buffer); failed != nil || err != nil {
		return errors.Join(failed, err)
	}
	return s.out.flush()
}

func (s *server) commit() error {
	var places []MountPoint
	s.in.each(func() { places = append(places, MountPoint{Path: s.in.path(), File: s.in.flag()}) })
	if s.in.err != nil {
		return s.in.err
	}
	r := s.round
	if err := r.complete(places); err != nil {
		return err
	}
	s.round = nil
	if err := r.end(); err != nil {
		return err
	}
	s.out.number(int64(len(r.revisions)))
	for name, revision := range r.revisions {
		s.out.text(name)
		s.out.text(revision)
	}
	s.out.paths(r.conflicts)
	return s.out.flush()
}
