package cli

import (
	"context"

	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// NewKeys returns the entries of a Secret with new keys for backups.
func NewKeys() (map[string][]byte, error) { return bundle.GenerateKeys() }

// MergeKeys returns the entries of a Secret that has the saved keys in addition to the current keys.
func MergeKeys(current, saved map[string][]byte) (map[string][]byte, error) {
	return bundle.MergeKeys(current, saved)
}

type keysCommand struct {
	Name string
}

func (k keysCommand) run(_ context.Context, c *session) error {
	entries, err := bundle.GenerateKeys()
	if err != nil {
		return err
	}
	secret, err := yaml.Marshal(map[string]any{
		"apiVersion": "v1", "kind": "Secret", "metadata": map[string]string{"name": k.Name, "namespace": names.SystemNamespace}, "data": entries,
	})
	if err != nil {
		return err
	}
	_, err = c.out.Write(secret)
	return err
}

type publicCommand struct{}

func (publicCommand) run(ctx context.Context, c *session) error {
	d, err := c.open(ctx, c.kit) // The keys need no credential.
	if err != nil {
		return err
	}
	c.printf("recipient: %s\nsigner: %s", d.Keys.Recipient(), d.Keys.PublicKey())
	return nil
}
