package bundle

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"

	"filippo.io/age"
)

// Copy writes the bundle to a sink, encrypted to the given recipients and signed with the keys that opened it. This moves a bundle between
// platforms without moving their private keys. The copy includes its bases. Its manifest is written only if every artifact was intact.
func (b *Bundle) Copy(ctx context.Context, to Sink, recipients []string) error {
	m := b.detached()
	m.Recipients, m.Needs, m.Private, m.LockedIdentity = recipients, nil, false, b.copyIdentity
	for i := range m.Artifacts {
		a := &m.Artifacts[i]
		if a.Base != nil {
			if err := b.copyArtifact(ctx, to, recipients, a.Base, BasePath(a.Path)); err != nil {
				return err
			}
		}
		if err := b.copyArtifact(ctx, to, recipients, a, a.Path); err != nil {
			return err
		}
	}
	return writeManifest(ctx, to, b.keys, m)
}

// copyArtifact copies one artifact, and updates a with the path, size and digests of the copy. It drops the index, which the destination
// cannot use.
func (b *Bundle) copyArtifact(ctx context.Context, to Sink, recipients []string, a *Artifact, path string) error {
	key := Key(b.ID, path)
	bound, err := bind(key, recipients)
	if err != nil {
		return err
	}
	oldHeader, _, err := b.header(ctx, *a)
	if err != nil {
		return err
	}
	return b.stream(ctx, *a, func(plain io.Reader) error {
		encrypted, err := age.EncryptReader(plain, bound...)
		if err != nil {
			return err
		}
		digest := sha256.New()
		file := bufio.NewReaderSize(io.TeeReader(encrypted, digest), maxHeader)
		start, err := file.Peek(maxHeader)
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		header, err := age.ExtractHeader(bytes.NewReader(start))
		if err != nil {
			return err
		}
		a.Size += int64(len(header) - len(oldHeader))
		if err := to.Put(ctx, key, file, a.Size); err != nil {
			return err
		}
		a.SHA256, a.HeaderSHA256 = hex.EncodeToString(digest.Sum(nil)), digestOf(header)
		a.Path, a.Bundle, a.Index = path, "", nil
		return nil
	})
}
