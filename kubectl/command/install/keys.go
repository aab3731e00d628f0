package install

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/textfile"
	"github.com/steading-dev/steading/internal/yamlstream"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

const (
	// annotationUnsaved is set on the Secret with the backup keys while they have no copy outside the cluster.
	annotationUnsaved = "steading.dev/keys-not-saved"
	// annotationNotKeys marks a Secret in a saved file that does not hold backup keys.
	annotationNotKeys = "steading.dev/saved-with-settings"
)

// A keyPlan holds the backup keys that the platform has after the run.
type keyPlan struct {
	// secret is nil if the platform has no keys.
	secret *corev1.Secret
	// generated is true if this run creates the keys. unsaved is true if an earlier run has created them, and could not save them.
	generated, unsaved bool
	// file is the name of the file for a copy of the keys.
	file string
	// written lists the files that this run has written. saveError is the reason why file could not be written.
	written   []string
	saveError error
}

// savedSecrets holds the content of the --backup-keys file.
type savedSecrets struct {
	// keys is nil if the platform had no backups.
	keys *corev1.Secret
	// others are the Secrets that the saved settings and tenants name.
	others []*corev1.Secret
}

// readSavedSecrets reads a file that [encodeSecrets] has written. An empty name means that there is no file.
func readSavedSecrets(name string) (saved savedSecrets, _ error) {
	if name == "" {
		return saved, nil
	}
	text, err := textfile.Read(name)
	if err != nil {
		return saved, fmt.Errorf("cannot read the --backup-keys file: %w", err)
	}
	// Do not wrap the parser's errors: they could quote a key.
	invalid := fmt.Errorf("%s does not contain a Secret: pass the file that install or uninstall saved", name)
	secrets, err := yamlstream.Decode[*corev1.Secret](text)
	if err != nil {
		return saved, invalid
	}
	for _, s := range secrets {
		switch {
		case s.Annotations[annotationNotKeys] != "":
			saved.others = append(saved.others, copySecret(s))
		case saved.keys == nil && len(s.Data) > 0:
			saved.keys = s
		}
	}
	if saved.keys == nil && len(saved.others) == 0 {
		return saved, invalid
	}
	return saved, nil
}

// encodeSecrets returns the Secrets as YAML documents. The keys come first, because earlier releases read only one document.
func encodeSecrets(saved savedSecrets) ([]byte, error) {
	var all []*corev1.Secret
	if saved.keys != nil {
		all = append(all, copySecret(saved.keys))
	}
	for _, other := range saved.others {
		s := copySecret(other)
		s.Annotations = map[string]string{annotationNotKeys: "true"}
		all = append(all, s)
	}
	for _, s := range all {
		s.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}
	}
	return encodeDocuments(all)
}

func encodeDocuments[T any](all []T) ([]byte, error) {
	var documents [][]byte
	for _, o := range all {
		text, err := yaml.Marshal(o)
		if err != nil {
			return nil, err
		}
		documents = append(documents, text)
	}
	return bytes.Join(documents, []byte("---\n")), nil
}

func copySecret(s *corev1.Secret) *corev1.Secret {
	c := newSecret(s.Name, s.Data)
	c.Type = s.Type
	return c
}

// storedSecret returns a Secret in Steading's namespace that exists, or that this run restores from --backup-keys. Otherwise it returns nil.
func (p *plan) storedSecret(name string) *corev1.Secret {
	for _, s := range p.saved.others {
		if s.Name == name {
			return cmp.Or(p.at.secret(name), s)
		}
	}
	return p.at.secret(name)
}

// planKeys chooses the backup keys. It never drops an existing key, because earlier backups are encrypted with it. If only the values name a
// bucket, the operator supplies the keys.
func (o *Install) planKeys(p *plan) error {
	name := keysSecret(p.values, p.at)
	has := p.at.secret(name)
	p.keys = keyPlan{secret: has, file: newFileName(name, ".yaml"), unsaved: has != nil && has.Annotations[annotationUnsaved] != ""}
	switch {
	case p.saved.keys != nil:
		merged, err := bundles.MergeKeys(cmp.Or(has, p.saved.keys).Data, p.saved.keys.Data)
		if err != nil {
			return fmt.Errorf("cannot use the keys in %s: %w", o.Backups.KeysFile, err)
		}
		p.keys.secret = newSecret(name, merged)
	case has == nil && (o.Backups.Bucket != "" || p.values.ObjectStore.on()):
		generated, err := bundles.NewKeys()
		if err != nil {
			return err
		}
		p.keys.secret = newSecret(name, generated)
		p.keys.generated = true
	}
	return nil
}

// keySteps returns the step that writes the Secret with the backup keys, if it changes.
func (o *Install) keySteps(p *plan) []step {
	k := &p.keys
	if p.saved.keys != nil {
		return o.secretSteps([]*corev1.Secret{k.secret}, p.at)
	}
	if !k.generated {
		return nil
	}
	return []step{{"Create the Secret " + k.secret.Name + " with new backup keys, and save a copy to " + k.file, func(ctx context.Context) error {
		s := copySecret(k.secret)
		if !o.saveKeys(k) {
			s.Annotations = map[string]string{annotationUnsaved: "true"}
		} else if recipient := o.saveKitKey(p); recipient != "" {
			s.Annotations = map[string]string{annotationKitRecipient: recipient}
		}
		return o.Caller.Create(ctx, secrets.Named(s.Namespace, s.Name), s)
	}}}
}

// saveKeys writes a copy of the keys, and reports whether it has succeeded. A failure does not stop the installation, which must also work
// in a read-only directory.
func (o *Install) saveKeys(k *keyPlan) bool {
	text, err := encodeSecrets(savedSecrets{keys: k.secret})
	if err == nil {
		err = writeNew(k.file, text)
	}
	k.saveError = err
	if err == nil {
		k.written = append(k.written, k.file)
	}
	return err == nil
}

// saveKeysAgain saves the keys that an earlier run could not save.
func (o *Install) saveKeysAgain(ctx context.Context, p *plan) error {
	if !o.saveKeys(&p.keys) {
		return nil
	}
	return o.removeAnnotation(ctx, p.keys.secret.Name, annotationUnsaved)
}

func (o *Install) removeAnnotation(ctx context.Context, secret, key string) error {
	return o.Caller.Patch(ctx, secrets.Named(names.SystemNamespace, secret), map[string]map[string]fields{"metadata": {"annotations": {key: nil}}})
}

// printKeyAdvice prints where this run has saved keys, or that the keys still have no copy.
func (o *Install) printKeyAdvice(p *plan) {
	k := p.keys
	if len(k.written) > 0 {
		terminal.Sayf(o.Out, "Backups cannot be restored without the keys in %s. Keep a copy of the keys outside the cluster, and out of git.", k.file)
	}
	if len(k.written) > 1 {
		terminal.Sayf(o.Out, "Do the same with %s, which opens the recovery kits.", k.written[1])
	}
	if len(k.written) == 0 && (k.unsaved || k.saveError != nil) {
		cause := cmp.Or(k.saveError, errors.New("an earlier run could not save them"))
		terminal.Sayf(o.Out, "Warning: the backup keys have no copy outside the cluster (%v). To save a copy of the keys, run in a writable directory:", cause)
		terminal.Say(o.Out, "  kubectl steading install")
	}
}
