package backups

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"filippo.io/age"
	"filippo.io/age/armor"
	"github.com/spf13/cobra"
	"golang.org/x/term"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/textfile"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// maxKeyFile is the maximum number of bytes read from a key or passphrase file.
const maxKeyFile = 64 << 10

// An encryptionFlags holds the flags that select who can decrypt a new bundle.
//
// A passphrase never leaves this process. It encrypts a new private key, which is stored with the bundle in the format that age -i reads.
type encryptionFlags struct {
	recipients     []string
	ask            bool
	passphraseFile string
}

func (l *encryptionFlags) flags(cmd *cobra.Command, fileFlag string) {
	cmd.Flags().StringArrayVarP(&l.recipients, "recipient", "r", nil, "Encrypt to this age public key instead of the platform's key (repeatable)")
	cmd.Flags().BoolVarP(&l.ask, "passphrase", "p", false, "Prompt for a passphrase, and encrypt with it instead of the platform's key")
	cmd.Flags().StringVar(&l.passphraseFile, fileFlag, "", "Like --passphrase, but read the passphrase from the first line of this file; - is standard input")
}

// encryption returns the encryption that the flags request, or nil if they request none.
func (l *encryptionFlags) encryption(cmd *cobra.Command) (*backupv1.Encryption, error) {
	for i, text := range l.recipients {
		// The error omits the value, because users paste private keys by mistake.
		if parsed, err := age.ParseRecipients(strings.NewReader(text)); err != nil || len(parsed) != 1 {
			return nil, fmt.Errorf("the --recipient value at position %d is not an age public key: run age-keygen -y to print your public key, which begins with age1", i+1)
		}
	}
	if !l.ask && l.passphraseFile == "" {
		if len(l.recipients) == 0 {
			return nil, nil //nolint:nilnil // Nil means that the Tenant's encryption settings apply.
		}
		return &backupv1.Encryption{Recipients: l.recipients}, nil
	}
	secret, err := passphrase(cmdline.Streams(cmd), l.passphraseFile, "New passphrase: ", "Confirm passphrase: ")
	if err != nil {
		return nil, err
	}
	e, err := newLockedKey(secret)
	if err != nil {
		return nil, err
	}
	e.Recipients = append(e.Recipients, l.recipients...)
	return e, nil
}

func newLockedKey(passphrase string) (*backupv1.Encryption, error) {
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		return nil, err
	}
	recipient, err := age.NewScryptRecipient(passphrase)
	if err != nil {
		return nil, err
	}
	var locked strings.Builder
	armored := armor.NewWriter(&locked)
	w, err := age.Encrypt(armored, recipient)
	if err != nil {
		return nil, err
	}
	_, err = fmt.Fprintln(w, identity)
	err = errors.Join(err, w.Close(), armored.Close())
	return &backupv1.Encryption{Recipients: []string{identity.Recipient().String()}, LockedIdentity: locked.String()}, err
}

func unlock(locked, passphrase string) ([]byte, error) {
	identity, err := age.NewScryptIdentity(passphrase)
	if err != nil {
		return nil, err
	}
	plain, err := age.Decrypt(armor.NewReader(strings.NewReader(locked)), identity)
	if _, wrong := errors.AsType[*age.NoIdentityMatchError](err); wrong {
		return nil, errors.New("the passphrase is wrong")
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read the backup's passphrase-protected key: %w", err)
	}
	return io.ReadAll(plain)
}

// passphrase reads the first line of file. Without a file, it reads from the terminal once for each prompt.
func passphrase(streams terminal.Streams, file string, prompts ...string) (secret string, _ error) {
	if file != "" {
		text, err := readKeyFile(streams, file)
		line, _, _ := strings.Cut(string(text), "\n")
		secret = strings.TrimSuffix(line, "\r")
		if err == nil && secret == "" {
			err = fmt.Errorf("the first line of %s has no passphrase", file)
		}
		return secret, err
	}
	if !terminal.Is(streams.In) {
		return "", terminal.UsageError("there is no terminal to prompt for a passphrase: provide the passphrase in a file")
	}
	for i, prompt := range prompts {
		_, _ = fmt.Fprint(streams.Err, prompt)
		typed, err := term.ReadPassword(terminal.Descriptor(streams.In))
		terminal.Sayf(streams.Err, "")
		switch {
		case err != nil:
			return "", err
		case len(typed) == 0:
			return "", errors.New("the passphrase is empty")
		case i > 0 && string(typed) != secret:
			return "", errors.New("the passphrases differ")
		}
		secret = string(typed)
	}
	return secret, nil
}

func readKeyFile(streams terminal.Streams, name string) ([]byte, error) {
	if name == "-" {
		return io.ReadAll(io.LimitReader(streams.In, maxKeyFile))
	}
	file, err := os.Open(name) //nolint:gosec // The user chooses the path.
	if err != nil {
		return nil, err
	}
	defer file.Close() //nolint:errcheck // The file was only read.
	return io.ReadAll(io.LimitReader(file, maxKeyFile))
}

// A Key holds the flags for decrypting a backup that the platform cannot decrypt itself.
type Key struct{ identityFile, passphraseFile string }

// Flags adds --identity and --passphrase-file.
func (k *Key) Flags(cmd *cobra.Command) {
	cmd.Flags().StringVarP(&k.identityFile, "identity", "i", "", "File with the age private key that decrypts the backup")
	cmd.Flags().StringVar(&k.passphraseFile, "passphrase-file", "", "File with the passphrase that decrypts the backup (default: prompt if needed)")
}

// identity returns the private key that a backup needs, or nil.
func (k *Key) identity(streams terminal.Streams, b client.Backup) ([]byte, error) {
	switch unlisted := b.Export != "" && b.AsOf.IsZero(); {
	case k.identityFile != "" && (b.NeedsKey || unlisted):
		text, err := readKeyFile(streams, k.identityFile)
		if err == nil {
			text, err = textfile.Decode(text)
		}
		if _, invalid := age.ParseIdentities(bytes.NewReader(text)); err == nil && invalid != nil {
			err = fmt.Errorf("%s has no age private key in the format that age-keygen writes", k.identityFile)
		}
		return text, err
	case !b.NeedsKey:
		return nil, nil
	case b.Status.Encryption.LockedIdentity == "":
		return nil, fmt.Errorf("the platform cannot decrypt backup %s: pass --identity with the private key of %s",
			b.Export, strings.Join(b.Status.Encryption.Recipients, " or "))
	}
	secret, err := passphrase(streams, k.passphraseFile, "Passphrase of backup "+b.Export+": ")
	if err != nil {
		return nil, err
	}
	return unlock(b.Status.Encryption.LockedIdentity, secret)
}

// keyPrefix begins the name of a [TemporaryKey], after the prefix of a member.
const keyPrefix = "backup-key-"

// A TemporaryKey is a private key that is stored in a Secret for the duration of one operation.
type TemporaryKey struct {
	// Secret contains the key. It is nil if the backup needs no key.
	Secret *steading.LocalSecretReference
	caller *client.Client
	ref    client.Ref
	notes  io.Writer
}

// Upload puts the key of a backup into a Secret of the tenant's namespace, if the backup needs one.
func (k *Key) Upload(ctx context.Context, streams terminal.Streams, c *client.Client, namespace string, b client.Backup) (TemporaryKey, error) {
	identity, err := k.identity(streams, b)
	if err != nil || identity == nil {
		return TemporaryKey{}, err
	}
	return upload(ctx, streams, c, namespace, identity)
}

// UploadVerified is like [Key.Upload], and first checks that the key belongs to one of the backup's recipients.
func (k *Key) UploadVerified(ctx context.Context, streams terminal.Streams, c *client.Client, namespace string, b client.Backup) (TemporaryKey, error) {
	if !b.NeedsKey {
		return TemporaryKey{}, nil
	}
	identity, err := k.identity(streams, b)
	if err != nil {
		return TemporaryKey{}, err
	}
	if all := b.Status.Encryption.Recipients; !slices.ContainsFunc(all, func(recipient string) bool { return decrypts(identity, recipient) }) {
		return TemporaryKey{}, fmt.Errorf("the key cannot decrypt the backup: pass --identity with the private key of %s", strings.Join(all, " or "))
	}
	return upload(ctx, streams, c, namespace, identity)
}

// decrypts reports whether a file of private keys decrypts a message to the recipient.
func decrypts(identities []byte, recipient string) bool {
	keys, _ := age.ParseIdentities(bytes.NewReader(identities)) // Without keys or recipients, the calls below fail.
	recipients, _ := age.ParseRecipients(strings.NewReader(recipient))
	var message bytes.Buffer
	w, err := age.Encrypt(&message, recipients...)
	if err != nil || w.Close() != nil {
		return false
	}
	_, err = age.Decrypt(&message, keys...)
	return err == nil
}

func upload(ctx context.Context, streams terminal.Streams, c *client.Client, namespace string, identity []byte) (TemporaryKey, error) {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{GenerateName: keyPrefix}, Data: map[string][]byte{names.IdentityKey: identity}}
	ref := client.Ref{Resource: corev1.SchemeGroupVersion.WithResource("secrets"), Namespace: namespace}
	err := c.AsMember(ctx, namespace, func(who *steading.Requester) error {
		if who != nil { // Generate the name here: the API server would truncate a long generateName.
			secret.Name = names.PersonalPrefix(who.User) + secret.GenerateName + rand.String(5)
		}
		return c.Create(ctx, ref, secret)
	})
	if err != nil {
		return TemporaryKey{}, fmt.Errorf("cannot send the key to the platform: %w", err)
	}
	ref.Name = secret.Name
	return TemporaryKey{Secret: &steading.LocalSecretReference{Name: secret.Name}, caller: c, ref: ref, notes: streams.Err}, nil
}

// UploadedKey returns the key that an earlier command has uploaded into a Secret. It returns the zero value for any other Secret, and for nil.
func UploadedKey(streams terminal.Streams, c *client.Client, namespace string, secret *steading.LocalSecretReference) TemporaryKey {
	if secret == nil || !strings.HasPrefix(secret.Name[strings.LastIndex(secret.Name, ".")+1:], keyPrefix) {
		return TemporaryKey{}
	}
	ref := client.Ref{Resource: corev1.SchemeGroupVersion.WithResource("secrets"), Namespace: namespace, Name: secret.Name}
	return TemporaryKey{Secret: secret, caller: c, ref: ref, notes: streams.Err}
}

// Delete deletes the Secret.
func (l TemporaryKey) Delete(ctx context.Context) { l.DeleteIf(ctx, true) }

// DeleteIf deletes the Secret if the operation has finished. Otherwise it prints the command to delete the Secret later.
func (l TemporaryKey) DeleteIf(ctx context.Context, ended bool) {
	if l.Secret != nil && (!ended || l.caller.Discard(ctx, l.ref) != nil) {
		terminal.Sayf(l.notes, "The platform still has your key. Delete the key when the operation has finished: kubectl delete secret %s -n %s", l.ref.Name, l.ref.Namespace)
	}
}
