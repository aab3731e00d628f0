package bundle

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"hash"
	"io"

	"filippo.io/age"
)

// Decrypt returns a reader for the content of an age file. Each chunk is authenticated before it is returned. The reader returns io.EOF
// only if the whole file matched size and digest. Errors from r are passed through, and all others are [BundleDamaged].
func Decrypt(r io.Reader, fileKey []byte, size int64, digest string) (io.Reader, error) {
	file := &pinnedReader{r: r, size: size, digest: digest, hash: sha256.New()}
	plain, err := age.Decrypt(file, age.NewInjectedFileKeyIdentity(fileKey))
	if err != nil {
		return nil, file.explain(err)
	}
	return &plainReader{plain, file}, nil
}

type pinnedReader struct {
	r          io.Reader
	size, read int64
	digest     string
	hash       hash.Hash
	err        error
}

func (p *pinnedReader) Read(b []byte) (int, error) {
	if p.err != nil {
		return 0, p.err
	}
	n, err := p.r.Read(b)
	p.read += int64(n)
	p.hash.Write(b[:n])
	switch ended := err == io.EOF; {
	case p.read > p.size:
		p.err = refuse(BundleDamaged, "the file is larger than the %d bytes recorded in the manifest", p.size)
	case !ended:
		p.err = err
	case p.read < p.size:
		p.err = refuse(BundleDamaged, "the file is truncated: it has %d of %d bytes", p.read, p.size)
	case hex.EncodeToString(p.hash.Sum(nil)) != p.digest:
		p.err = refuse(BundleDamaged, "the file's digest differs from the digest in the manifest")
	}
	if p.err != nil {
		return 0, p.err
	}
	return n, err
}

// explain converts a decryption error into the error to return. An error from reading or checking the file takes precedence, because age's
// error may hide it.
func (p *pinnedReader) explain(err error) error {
	if p.err != nil {
		return p.err
	}
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return refuse(BundleDamaged, "the file is truncated")
	}
	return refuse(BundleDamaged, "the file cannot be decrypted because it was modified")
}

type plainReader struct {
	plain io.Reader
	file  *pinnedReader
}

func (p *plainReader) Read(b []byte) (int, error) {
	n, err := p.plain.Read(b)
	if err != nil && (err != io.EOF || p.file.err != nil) { //nolint:errorlint // A wrapped io.EOF is a broken connection.
		err = p.file.explain(err)
	}
	return n, err
}

func digestOf(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}
