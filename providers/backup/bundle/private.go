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

// lockedIdentityFile does not end in .age, because that suffix identifies artifacts.
const lockedIdentityFile = "identity.locked"

// With returns a copy of the bundle that also uses the given private keys.
func (b *Bundle) With(identities []age.Identity) *Bundle {
	with, keys := *b, *b.keys
	keys.Identities = slices.Concat(keys.Identities, identities)
	with.keys = &keys
	return &with
}

// AddToCopies sets the passphrase-protected private key to include in copies of the bundle. The key belongs to one of the copies'
// recipients.
func (b *Bundle) AddToCopies(lockedIdentity string) { b.copyIdentity = lockedIdentity }

// Opens returns an error unless the keys open the bundle's data.
func (b *Bundle) Opens(ctx context.Context) error {
	if !b.Private || len(b.Artifacts) == 0 {
		return nil
	}
	_, err := b.FileKey(ctx, b.Artifacts[0])
	return err
}

// manifestRecipients returns the recipients of the manifest. For a private bundle it adds the platform, so that the platform can list,
// check and expire the bundle. Post-quantum keys cannot be mixed with other keys; in that case the platform is the only recipient.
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

// headerToPin returns the age header of a new file, so that its digest can be recorded in the manifest. Unless the bundle is private, keys
// must be able to decrypt the header.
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
		return nil, refuse(BundleDamaged, "%s is not an age-encrypted file that was written under this name", key)
	}
	return header, nil
}

// verifyDigest checks an artifact's size and digest without decrypting it.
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
