package bundle

import (
	"bytes"
	"context"
	"encoding/json"
)

// PutArtifact encrypts and stores a small artifact, and returns it with its sizes and digest.
func PutArtifact(ctx context.Context, s Sink, id string, a Artifact, recipients []string, plain []byte) (Artifact, error) {
	file, err := encryptDocument(Key(id, a.Path), recipients, plain)
	if err != nil {
		return Artifact{}, err
	}
	a.Size, a.DataSize, a.SHA256 = int64(len(file)), int64(len(plain)), digestOf(file)
	return a, put(ctx, s, Key(id, a.Path), file)
}

// Seal completes a bundle whose artifacts are stored. It records the digests of their headers, which the keys must be able to decrypt. A
// bundle that is already sealed is left unchanged.
func Seal(ctx context.Context, s Storage, keys *Keys, m Manifest) error {
	m = m.detached()
	m.SchemaVersion, m.Needs = m.version(), m.needs()
	if err := m.validate(); err != nil {
		return err
	}
	if _, err := read(ctx, s, Key(m.ID, manifestFile), 0); ReasonOf(err) != BundleIncomplete {
		return err
	}
	for _, a := range m.ownFiles() {
		header, err := headerToPin(ctx, s, keys, m, *a)
		if err != nil {
			return err
		}
		a.HeaderSHA256 = digestOf(header)
	}
	return writeManifest(ctx, s, keys, m)
}

// writeManifest writes all files of a bundle except the artifacts. It writes the manifest last.
func writeManifest(ctx context.Context, s Sink, keys *Keys, m Manifest) error {
	plain, err := json.Marshal(m)
	if err != nil {
		return err
	}
	signature, err := keys.sign(plain)
	if err != nil {
		return err
	}
	manifest, err := encryptDocument(Key(m.ID, manifestFile), manifestRecipients(m, keys), plain)
	if err != nil {
		return err
	}
	info, err := json.MarshalIndent(struct {
		Info
		HowToDecrypt string `json:"howToDecrypt"`
	}{m.Info, "age --decrypt --identity KEYFILE " + manifestFile}, "", "  ")
	if err != nil {
		return err
	}
	type file struct {
		path    string
		content []byte
	}
	files := []file{{infoFile, append(info, '\n')}, {signatureFile, signature}, {manifestFile + digestSuffix, []byte(digestOf(manifest) + "\n")}}
	for _, a := range m.ownFiles() {
		files = append(files, file{a.Path + digestSuffix, []byte(a.SHA256 + "\n")})
	}
	if m.LockedIdentity != "" {
		files = append(files, file{lockedIdentityFile, []byte(m.LockedIdentity)})
	}
	for _, f := range append(files, file{manifestFile, manifest}) {
		if err := put(ctx, s, Key(m.ID, f.path), f.content); err != nil {
			return err
		}
	}
	return nil
}

func encryptDocument(key string, recipients []string, plain []byte) ([]byte, error) {
	var file bytes.Buffer
	w, err := Encrypt(&file, key, recipients)
	if err != nil {
		return nil, err
	}
	if _, err := w.Write(plain); err != nil {
		return nil, err
	}
	if err := w.Close(); err != nil {
		return nil, err
	}
	if file.Len() > maxDocument {
		return nil, refuse(BundleInvalid, "%s has %d bytes, the limit is %d", key, file.Len(), maxDocument)
	}
	return file.Bytes(), nil
}
