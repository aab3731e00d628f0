package builder

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"
)

// RunJob runs a job over a connection to the [Run] step, and writes BuildKit's progress to log. The ssh callback handles one packet of the SSH
// agent protocol, without the length prefix. Closing the connection cancels the job.
func RunJob(conn io.ReadWriter, job Job, log io.Writer, ssh func(id string, packet []byte) []byte) (Result, error) {
	in, out := json.NewDecoder(conn), json.NewEncoder(conn)
	err := out.Encode(job)
	for err == nil {
		var m message
		err = in.Decode(&m)
		switch {
		case err != nil:
		case m.Result != nil:
			return *m.Result, nil
		case m.SSH != nil:
			err = out.Encode(ssh(m.SSH.ID, m.SSH.Packet))
		default:
			_, err = log.Write(m.Output)
		}
	}
	return Result{}, err
}

// Blobs reads an image's blobs over connections to the [Export] step. A request is a digest and a newline. The response is the size in
// eight bytes, followed by the content. Blobs is safe for concurrent use.
type Blobs struct {
	// Dial opens a connection. The caller must ensure that it is closed when the blobs are no longer needed.
	Dial func() (io.ReadWriteCloser, error)

	mu   sync.Mutex
	idle []io.ReadWriteCloser
}

// Open returns a blob. The builder runs untrusted code, so the content is not guaranteed to match the digest.
func (b *Blobs) Open(digest string) (io.ReadCloser, error) {
	conn, err := b.take()
	if err != nil {
		return nil, err
	}
	var size int64
	_, err = fmt.Fprintln(conn, digest)
	if err == nil {
		err = binary.Read(conn, binary.BigEndian, &size)
	}
	if err != nil {
		_ = conn.Close() // The earlier error is more useful than that of Close.
		return nil, err
	}
	return &blob{from: b, conn: conn, left: max(size, 0)}, nil
}

func (b *Blobs) take() (io.ReadWriteCloser, error) {
	b.mu.Lock()
	if n := len(b.idle); n > 0 {
		defer b.mu.Unlock()
		conn := b.idle[n-1]
		b.idle = b.idle[:n-1]
		return conn, nil
	}
	b.mu.Unlock()
	return b.Dial()
}

// A blob returns its connection to the pool once it is fully read, and otherwise closes it. HTTP clients may close a body concurrently with
// reading it.
type blob struct {
	from *Blobs
	conn io.ReadWriteCloser
	left int64
	done sync.Once
}

func (b *blob) Read(p []byte) (int, error) {
	if b.left == 0 {
		return 0, io.EOF
	}
	n, err := b.conn.Read(p[:min(int64(len(p)), b.left)])
	b.left -= int64(n)
	if b.left == 0 {
		b.done.Do(b.giveBack)
		return n, nil
	}
	if errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF
	}
	return n, err
}

func (b *blob) giveBack() {
	b.from.mu.Lock()
	defer b.from.mu.Unlock()
	b.from.idle = append(b.from.idle, b.conn)
}

func (b *blob) Close() (err error) {
	b.done.Do(func() { err = b.conn.Close() })
	return err
}
