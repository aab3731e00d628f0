package filesync

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"sync"
	"time"
)

// ErrReadFailed wraps the error for a local file that could not be read completely. The file is not stored on the volume, and the round
// continues.
var ErrReadFailed = errors.New("cannot read the file")

// A Client is one connection to a synced volume. All methods except Close, SetTimeout and Check must be called between Begin and Commit.
// After any error other than [ErrReadFailed], the connection is unusable.
type Client struct {
	// Record lists the entries that this or any other client has sent. Callers must not modify it.
	Record map[string]Entry
	// Reads counts how often the record was received from the agent. That happens in the first round, and whenever another client has
	// changed the record.
	Reads int

	conn   *timedConn
	in     *decoder
	buffer []byte
	closed chan struct{}

	// writing prevents pings from interleaving with other requests.
	writing sync.Mutex
	out     *encoder
}

// NewClient returns a Client that uses a connection to [Serve].
func NewClient(conn io.ReadWriteCloser) *Client {
	timed := &timedConn{conn: conn}
	c := &Client{conn: timed, in: decompressing(timed), out: compressing(timed), buffer: make([]byte, 64<<10), closed: make(chan struct{})}
	c.out.number(protocol)
	go c.ping()
	return c
}

func (c *Client) ping() {
	for {
		select {
		case <-c.closed:
			return
		case <-time.After(pingEvery):
			_ = c.send(requestPing, func() {}) // Ignore the error: the next request fails too.
		}
	}
}

// Close closes the connection. It must be called only once.
func (c *Client) Close() error {
	close(c.closed)
	return c.conn.conn.Close()
}

// SetTimeout makes the connection fail with [ErrTimeout] when a request makes no progress for d. The agent also sends nothing while it scans
// the volume for changes, and while it waits for the lock in the first round.
func (c *Client) SetTimeout(d time.Duration) { c.conn.timeout.Store(int64(d)) }

// queue writes a request to the buffer without flushing it.
func (c *Client) queue(request int64, arguments func()) {
	c.writing.Lock()
	defer c.writing.Unlock()
	c.out.number(request)
	arguments()
}

func (c *Client) send(request int64, arguments func()) error {
	c.queue(request, arguments)
	c.writing.Lock()
	defer c.writing.Unlock()
	return c.out.flush()
}

// Begin starts a round. It waits until the rounds of other clients have finished, and updates Record.
func (c *Client) Begin() error {
	if err := c.send(requestBegin, func() {}); err != nil {
		return err
	}
	first := c.Reads == 0
	if err := c.readRecord(); err != nil || !first {
		return err
	}
	c.queue(requestKeepAlive, func() {})
	return nil
}

func (c *Client) readRecord() error {
	answer := c.in.number(stillWaiting)
	for answer == stillWaiting {
		answer = c.in.number(stillWaiting)
	}
	if answer == recordFollows {
		c.Reads++
		c.Record = map[string]Entry{}
		c.in.each(func() {
			name := c.in.path()
			c.Record[name] = c.in.entry()
		})
	}
	return c.in.err
}

// Check runs an empty round to verify that the agent responds. It sends begin and commit together, so a connection that breaks in between
// does not hold the lock.
func (c *Client) Check() error {
	if c.Reads == 0 { // The first round also requests keep-alive messages.
		if err := c.Begin(); err != nil {
			return err
		}
		_, err := c.Commit(nil)
		return err
	}
	c.queue(requestBegin, func() {})
	if err := c.send(requestCommit, func() { c.out.number(0) }); err != nil {
		return err
	}
	if err := c.readRecord(); err != nil {
		return err
	}
	_, err := c.readCommit()
	return err
}

// Exempt lists files whose changes in this round do not change the revisions of their parent directories. A file that is itself a [MountPoint]
// still gets a new revision.
func (c *Client) Exempt(paths []string) {
	if len(paths) > 0 {
		c.queue(requestExempt, func() { c.out.paths(paths) })
	}
}

// PutFolder creates a directory.
func (c *Client) PutFolder(name string) { c.put(name, Entry{Kind: Folder}, "") }

// PutLink creates a symbolic link.
func (c *Client) PutLink(name, target string) {
	c.put(name, Entry{Kind: Link, Sum: SumOfLink(target)}, target)
}

func (c *Client) put(name string, e Entry, target string) {
	c.queue(requestPut, func() {
		c.out.text(name)
		c.out.number(int64(e.Kind))
		c.out.text(target)
	})
	c.Record[name] = e
}

// PutFile sends a file. The file on the volume is replaced atomically unless inPlace is set, which is needed because a single-file mount
// does not follow a rename.
func (c *Client) PutFile(name string, mode fs.FileMode, inPlace bool, content io.Reader) (e Entry, err error) {
	request := int64(requestPut)
	if inPlace {
		request = requestPutInPlace
	}
	var failed error
	c.queue(request, func() {
		c.out.text(name)
		c.out.number(int64(File))
		h := sha256.New()
		e.Size, failed, err = c.out.content(io.TeeReader(content, h), c.buffer)
		e.Kind, e.Mode, e.Sum = File, mode, sumOf(h)
		c.out.flag(failed == nil)
		c.out.entry(e)
	})
	switch {
	case err != nil:
		return e, err
	case failed != nil:
		return e, fmt.Errorf("%w: %w", ErrReadFailed, failed)
	}
	c.Record[name] = e
	return e, nil
}

// Remove deletes a previously sent path. A file that was modified on the volume is renamed to a conflict name, and a non-empty directory is
// kept.
func (c *Client) Remove(name string) { c.drop(requestRemove, name) }

// Release is like Remove, but for a file that still exists and is no longer synced. If the file was modified on the volume, it is left in
// place.
func (c *Client) Release(name string) { c.drop(requestRelease, name) }

func (c *Client) drop(request int64, name string) {
	c.queue(request, func() { c.out.text(name) })
	delete(c.Record, name)
}

// Adopt records a fetched file, so that the next local edit is not a conflict. The zero Entry removes the path from the record. Adopt does
// not modify the volume's files.
func (c *Client) Adopt(name string, e Entry) {
	e.Mode &= 0o100
	c.queue(requestAdopt, func() {
		c.out.text(name)
		c.out.entry(e)
	})
	if e.Kind == 0 {
		delete(c.Record, name)
	} else {
		c.Record[name] = e
	}
}

// RemoteChanges returns the differences between the volume and the record, at or below the given paths. A new directory is reported without its
// contents, unless it is one of the paths.
func (c *Client) RemoteChanges(paths []string) (all []Change, _ error) {
	if err := c.send(requestInside, func() { c.out.paths(paths) }); err != nil {
		return nil, err
	}
	c.in.each(func() { all = append(all, Change{Path: c.in.path(), Entry: c.in.entry()}) })
	return all, c.in.err
}

// Get writes a file's content or a link's target to the writer. The returned Entry has no Sum, and is zero if the path is neither a file
// nor a link.
func (c *Client) Get(name string, to io.Writer) (Entry, error) {
	if err := c.send(requestGet, func() { c.out.text(name) }); err != nil {
		return Entry{}, err
	}
	e := c.in.entry()
	c.in.content(to)
	return e, c.in.err
}

// Commit finishes the round. From then on, services that mount one of the given mount points may start.
func (c *Client) Commit(places []MountPoint) (Commit, error) {
	err := c.send(requestCommit, func() {
		c.out.number(int64(len(places)))
		for _, p := range places {
			c.out.text(p.Path)
			c.out.flag(p.File)
		}
	})
	if err != nil {
		return Commit{}, err
	}
	return c.readCommit()
}

func (c *Client) readCommit() (Commit, error) {
	done := Commit{Revisions: map[string]string{}}
	c.in.each(func() {
		name := c.in.path()
		done.Revisions[name] = c.in.text()
	})
	done.Conflicts = c.in.paths()
	return done, c.in.err
}
