package bundle

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"slices"

	"filippo.io/age"
)

// lockedIdentityFile has no suffix .age, which is for artifacts.
const lockedIdentityFile = "identity.locked"

// With returns the bundle with further private keys.
func (b *Bundle) With(identities []age.Identity) *Bundle {
	with, keys := *b, *b.keys
	keys.Identities = slices.Concat(keys.Identities, identities)
	with.keys = &keys
	return &with
}

// AddToCopies has copies of the bundle hold the locked private key of one of their recipients.
func (b *Bundle) AddToCopies(lockedIdentity string) { b.copyIdentity = lockedIdentity }

// Opens returns an error unless the keys open the bundle's data.
func (b *Bundle) Opens(ctx context.Context) error {
	if !b.Private || len(b.Artifacts) == 0 {
		return nil
	}
	_, err := b.FileKey(ctx, b.Artifacts[0])
	return err
}

// manifestRecipients adds the platform to those of a private bundle, so that it can list, check and expire it. Post-quantum keys do not
// mix with others, so the platform alone is left then.
func manifestRecipients(m Manifest, keys *Keys) []string {
	if !m.Private {
		return m.Recipients
	}
	all := append([]string{keys.Recipient()}, m.Recipients...)
	if _, err := ParseRecipients(all); err != nil {
		return all[:1]
	}
	return all
}

// headerToPin returns the header of a new file. The keys have to open it, unless the bundle is private.
func headerToPin(ctx context.Context, s Source, keys *Keys, m Manifest, a Artifact) ([]byte, error) {
	key := m.KeyOf(a)
	if !m.Private {
		header, _, err := keys.fetchHeader(ctx, s, key)
		return header, err
	}
	start, err := read(ctx, s, key, maxHeader)
	if err != nil {
		return nil, err
	}
	header, err := age.ExtractHeader(bytes.NewReader(start))
	if err != nil || !bytes.Contains(header, []byte("\n-> "+bindingStanza+" "+key+"\n")) {
		return nil, refuse(BundleDamaged, "%s is no age file that was written under this name", key)
	}
	return header, nil
}

// verifyDigest reads an artifact back without opening it.
func (b *Bundle) verifyDigest(ctx context.Context, a Artifact) error {
	file, err := get(ctx, b.source, b.KeyOf(a))
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	if _, err := io.Copy(io.Discard, &pinnedReader{r: file, size: a.Size, digest: a.SHA256, hash: sha256.New()}); err != nil {
		return fmt.Errorf("%s: %w", a.Path, err)
	}
	return nil
}
