package bundle

import (
	"bytes"
	"context"
	"errors"
	"io"

	"filippo.io/age"
)

// bindingStanza is the type of the age header stanza that records the file's object key in the bucket. age ignores the stanza, but the
// header's MAC covers it. Without it, an attacker could upload another file's header as their own artifact, and receive its file key in a
// restore.
const bindingStanza = "steading.dev/object"

const maxHeader = 64 << 10

type boundRecipient struct {
	age.Recipient
	key string
}

func (r boundRecipient) WrapWithLabels(fileKey []byte) (stanzas []*age.Stanza, labels []string, err error) {
	if labelled, ok := r.Recipient.(age.RecipientWithLabels); ok {
		stanzas, labels, err = labelled.WrapWithLabels(fileKey)
	} else {
		stanzas, err = r.Wrap(fileKey)
	}
	return append(stanzas, &age.Stanza{Type: bindingStanza, Args: []string{r.key}}), labels, err
}

func bind(key string, recipients []string) ([]age.Recipient, error) {
	if err := checkPath(key); err != nil {
		return nil, err
	}
	all, err := ParseRecipients(recipients)
	if err != nil {
		return nil, err
	}
	all[0] = boundRecipient{all[0], key}
	return all, nil
}

// Encrypt returns a writer for an age file that is bound to the given object key in the bucket. Close completes the file.
func Encrypt(w io.Writer, key string, recipients []string) (io.WriteCloser, error) {
	all, err := bind(key, recipients)
	if err != nil {
		return nil, err
	}
	return age.Encrypt(w, all...)
}

// openHeader returns the header that a file starts with, and its file key.
func (k *Keys) openHeader(start []byte, key string) (header, fileKey []byte, err error) {
	header, err = age.ExtractHeader(bytes.NewReader(start[:min(len(start), maxHeader)]))
	if err != nil {
		return nil, nil, refuse(BundleDamaged, "%s is not an age-encrypted file", key)
	}
	if !bytes.Contains(header, []byte("\n-> "+bindingStanza+" "+key+"\n")) {
		return nil, nil, refuse(BundleDamaged, "%s was written under another name: it was moved or swapped", key)
	}
	fileKey, err = age.DecryptHeader(header, k.Identities...)
	if _, wrong := errors.AsType[*age.NoIdentityMatchError](err); wrong {
		return nil, nil, refuse(WrongKey, "no identity in the platform's keys can decrypt %s: ask an operator to add the keys that were saved earlier, with kubectl steading install --backup-keys FILE", key)
	}
	if err != nil {
		return nil, nil, refuse(BundleDamaged, "cannot open the header of %s: %v", key, err)
	}
	return header, fileKey, nil
}

func (k *Keys) fetchHeader(ctx context.Context, s Source, key string) (header, fileKey []byte, err error) {
	start, err := read(ctx, s, key, maxHeader)
	if err != nil {
		return nil, nil, err
	}
	return k.openHeader(start, key)
}
