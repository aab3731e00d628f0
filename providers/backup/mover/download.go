package mover

import (
	"fmt"
	"io"

	"github.com/steading-dev/steading/providers/backup/httptransport"
)

// maxBreaks is the number of consecutive times that a connection may break without delivering a byte.
const maxBreaks = 5

// A download is a reader that resumes after a broken connection. S3 servers close connections that are idle while a database builds an
// index.
type download struct {
	open   func(offset int64) (io.ReadCloser, error)
	body   io.ReadCloser
	offset int64
}

func (d *download) Read(b []byte) (n int, err error) {
	for range maxBreaks {
		if d.body == nil {
			if d.body, err = d.open(d.offset); err != nil {
				return 0, err
			}
		}
		n, err = d.body.Read(b)
		d.offset += int64(n)
		if err == nil || err == io.EOF { //nolint:errorlint // A wrapped io.EOF is a broken connection.
			return n, err
		}
		d.release()
		if n > 0 {
			return n, nil
		}
	}
	return 0, failedError{StoreUnreachable, fmt.Errorf("the connection to the object store was lost repeatedly: %w", httptransport.WithoutURL(err))}
}

func (d *download) release() {
	if d.body != nil {
		_ = d.body.Close()
		d.body = nil
	}
}
