package bundle

import (
	"archive/tar"
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/steading-dev/steading/providers/backup/compression"
	"github.com/steading-dev/steading/providers/backup/readahead"
)

// Verify reads every artifact back, with its base. It checks header, size and digest, decrypts and decompresses, applies deltas,
// and checks the paths in archives.
func (b *Bundle) Verify(ctx context.Context) error {
	opens := ReasonOf(b.Opens(ctx)) != WrongKey
	for _, a := range b.Artifacts {
		if err := b.verifyArtifact(ctx, a, opens); err != nil {
			return err
		}
	}
	return nil
}

// Trusting returns a copy of b whose verification skips the bases in other bundles that trusted selects. A delta against such a base is
// not applied, so only its file is verified.
func (b *Bundle) Trusting(trusted func(base Artifact) bool) *Bundle {
	trusting := *b
	trusting.trusted = trusted
	return &trusting
}

// VerifiedLayers returns the files that [Bundle.Verify] reads.
func (b *Bundle) VerifiedLayers() []Artifact { return slices.DeleteFunc(b.layers(), b.trusts) }

func (b *Bundle) trusts(layer Artifact) bool {
	return layer.Bundle != "" && b.trusted != nil && b.trusted(layer)
}

// verifyArtifact verifies an artifact and its base. opens is false if the keys cannot decrypt them, so that only digests can be checked.
func (b *Bundle) verifyArtifact(ctx context.Context, a Artifact, opens bool) error {
	layers := slices.DeleteFunc(a.Layers(), b.trusts)
	if opens && a.IsDelta() && len(layers) > 1 {
		return b.verifyDelta(ctx, a)
	}
	for _, layer := range layers {
		var err error
		if opens {
			err = b.verifyContent(ctx, layer, io.Discard)
		} else {
			err = b.verifyDigest(ctx, layer)
		}
		if err != nil {
			return b.attribute(layer, err)
		}
	}
	return nil
}

// attribute adds the key of a layer's file to an error that reports damage, for [MarkDamage].
func (b *Bundle) attribute(layer Artifact, err error) error {
	if ReasonOf(err) == BundleDamaged {
		return damagedError{key: b.KeyOf(layer), error: err}
	}
	return err
}

// verifyContent verifies one file, and copies its decompressed data to w.
func (b *Bundle) verifyContent(ctx context.Context, a Artifact, w io.Writer) error {
	return b.stream(ctx, a, func(plain io.Reader) error {
		ahead := readahead.New(plain)
		defer ahead.Stop(func() {}) // Do not interrupt the download, because stream reads the rest.
		if err := checkContent(a, ahead, w); err != nil {
			return refuse(BundleInvalid, "%v", err)
		}
		return nil
	})
}

func checkContent(a Artifact, data io.Reader, w io.Writer) (err error) {
	if a.compressed() {
		data, err = compression.NewReader(data)
	}
	if err == nil && !a.IsDelta() {
		err = checkData(a, io.TeeReader(data, w))
	}
	if err == nil {
		_, err = io.Copy(w, data)
	}
	return err
}

// checkData checks the uncompressed data of an artifact. It may leave some of the data unread.
func checkData(a Artifact, data io.Reader) error {
	if stem, _ := splitPath(a.Path); !strings.HasSuffix(stem, ".tar") {
		return nil
	}
	return checkArchive(tar.NewReader(data))
}

func checkArchive(archive *tar.Reader) error {
	for {
		member, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if err := CheckMember(member); err != nil {
			return err
		}
	}
}

// CheckMember rejects an archive member whose path or hard link target is absolute or contains "..".
func CheckMember(member *tar.Header) error {
	paths := []string{member.Name}
	if member.Typeflag == tar.TypeLink {
		paths = append(paths, member.Linkname)
	}
	for _, path := range paths {
		if strings.HasPrefix(path, "/") || slices.Contains(strings.Split(path, "/"), "..") {
			return refuse(BundleInvalid, "the path %.100q points outside the archive", path)
		}
	}
	return nil
}
