package bundle

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"filippo.io/age"
)

// A Bundle is an opened backup whose manifest has a trusted signature.
type Bundle struct {
	Manifest
	source Source
	keys   *Keys
	// copyIdentity is the passphrase-protected private key to include in copies.
	copyIdentity string
	// copyContent maps the paths of artifacts to the content that replaces theirs in copies.
	copyContent map[string][]byte
	// trusted selects the bases that [Bundle.Verify] does not read. It may be nil.
	trusted func(base Artifact) bool
}

// Open decrypts a bundle's manifest and checks its signature. It reads no artifact.
func Open(ctx context.Context, s Source, keys *Keys, id string) (*Bundle, error) {
	if err := checkPath(id); err != nil {
		return nil, err
	}
	plain, err := readManifest(ctx, s, keys, id)
	if err != nil {
		return nil, err
	}
	signature, err := read(ctx, s, Key(id, signatureFile), maxHeader)
	if ReasonOf(err) == BundleIncomplete {
		return nil, refuse(BadSignature, "the bundle is not signed: %v", err)
	}
	if err != nil {
		return nil, err
	}
	if err := keys.verify(plain, signature); err != nil {
		return nil, err
	}
	m, err := parseManifest(plain)
	if err != nil {
		return nil, err
	}
	if m.ID != id {
		return nil, refuse(BundleDamaged, "%s holds the manifest of another bundle", id)
	}
	return &Bundle{Manifest: m, source: s, keys: keys}, nil
}

func readManifest(ctx context.Context, s Source, keys *Keys, id string) ([]byte, error) {
	key := Key(id, manifestFile)
	file, err := read(ctx, s, key, maxDocument)
	if ReasonOf(err) == BundleIncomplete {
		switch others, err := filesOf(ctx, s, id); {
		case err != nil:
			return nil, err
		case len(others) == 0:
			return nil, refuse(BundleNotFound, "there is no bundle %s", id)
		}
	}
	if err != nil {
		return nil, err
	}
	_, fileKey, err := keys.openHeader(file, key)
	if err != nil {
		return nil, err
	}
	var plain []byte
	r, err := age.Decrypt(bytes.NewReader(file), age.NewInjectedFileKeyIdentity(fileKey))
	if err == nil {
		plain, err = io.ReadAll(r)
	}
	if err != nil {
		return nil, refuse(BundleDamaged, "%s cannot be decrypted because it was truncated or modified", key)
	}
	return plain, nil
}

// BelongsTo returns an error unless the bundle's tenant has one of the UIDs.
func (b *Bundle) BelongsTo(tenantUIDs ...string) error {
	if !slices.Contains(tenantUIDs, b.TenantUID) {
		return refuse(AnotherTenant, "bundle %s belongs to another tenant, or to an earlier tenant of the same name: an operator has to adopt the bundle", b.ID)
	}
	return nil
}

// Without returns the bundle without the artifact whose path the omission names, and with the omission in its manifest. If there is no
// such artifact, it returns the bundle itself.
func (b *Bundle) Without(o Omission) *Bundle {
	rest := *b
	rest.Artifacts = slices.DeleteFunc(slices.Clone(b.Artifacts), func(a Artifact) bool { return a.Path == o.Name })
	if len(rest.Artifacts) == len(b.Artifacts) {
		return b
	}
	rest.NotIncluded = append(slices.Clone(b.NotIncluded), o)
	return &rest
}

// FileKey returns the key that opens this artifact and no other file.
func (b *Bundle) FileKey(ctx context.Context, a Artifact) ([]byte, error) {
	_, fileKey, err := b.header(ctx, a)
	return fileKey, err
}

func (b *Bundle) header(ctx context.Context, a Artifact) (header, fileKey []byte, err error) {
	header, fileKey, err = b.keys.fetchHeader(ctx, b.source, b.KeyOf(a))
	if ReasonOf(err) == WrongKey && b.Private {
		return nil, nil, refuse(WrongKey, "the platform cannot decrypt backup %s, and no matching key was provided: provide the private key of %.200s",
			b.Export, strings.Join(b.Recipients, " or "))
	}
	if ReasonOf(err) == WrongKey || err == nil && digestOf(header) != a.HeaderSHA256 {
		return nil, nil, refuse(BundleDamaged, "%s does not match the manifest: the file was replaced", a.name())
	}
	return header, fileKey, err
}

// ReadArtifact returns the decrypted content of an artifact that was stored with [PutArtifact].
func (b *Bundle) ReadArtifact(ctx context.Context, a Artifact) ([]byte, error) {
	if a.Size > maxDocument {
		return nil, refuse(BundleInvalid, "%s has %d bytes, the limit is %d", a.Path, a.Size, maxDocument)
	}
	var plain []byte
	err := b.stream(ctx, a, func(r io.Reader) (err error) {
		plain, err = io.ReadAll(r)
		return err
	})
	if err != nil {
		return nil, err
	}
	return plain, nil
}

// stream passes an artifact's decrypted content to use, and then verifies the rest of the file.
func (b *Bundle) stream(ctx context.Context, a Artifact, use func(io.Reader) error) error {
	fileKey, err := b.FileKey(ctx, a)
	if err != nil {
		return err
	}
	file, err := get(ctx, b.source, b.KeyOf(a))
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	plain, err := Decrypt(file, fileKey, a.Size, a.SHA256)
	if err != nil {
		return fmt.Errorf("%s: %w", a.name(), err)
	}
	err = use(plain)
	if err == nil || ReasonOf(err) != "" {
		// A damaged file or a broken connection also causes invalid content, so the read error takes precedence.
		if _, broken := io.Copy(io.Discard, plain); broken != nil {
			err = broken
		}
	}
	if err != nil {
		return fmt.Errorf("%s: %w", a.name(), err)
	}
	return nil
}
