package backups

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"

	"filippo.io/age"
	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/answer"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
)

// ask keeps a BundleRequest while its answer is used. The answer's key exists only in this process, so others who read the request
// learn neither names nor URLs.
func ask(cmd *cobra.Command, c *client.Client, e *steading.Environment, b Backup, key *Key, spec requestSpec, use func(answer.Answer) error) error {
	ctx := cmd.Context()
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		return err
	}
	loan, err := key.Lend(cmd.Context(), cmdline.Streams(cmd), c, e.Namespace, b)
	if err != nil {
		return err
	}
	defer loan.TakeBack(cmd.Context())
	spec.From = steading.BackupSource{Export: b.Export, Environment: e.Name, KeySecretRef: loan.Secret}
	spec.Recipient = identity.Recipient().String()
	q := &bundleRequest{TypeMeta: typeMeta("BundleRequest"), ObjectMeta: metav1.ObjectMeta{GenerateName: e.Name + "-"}, Spec: spec}
	ref := client.Ref{Resource: requests, Namespace: e.Namespace}
	if err := create(ctx, c, ref, q); err != nil {
		return err
	}
	ref.Name = q.Name
	defer discard(ctx, c, ref) //nolint:errcheck // The provider deletes it otherwise.
	q, err = follow(ctx, c, ref, startSteps(cmd.ErrOrStderr()), func(q *bundleRequest) progress {
		return progress{Phase: q.Status.Phase, Message: q.Status.Message}
	})
	if err != nil {
		return err
	}
	if q.Status.Phase != phaseComplete {
		return errors.New(q.Status.Message)
	}
	var a answer.Answer
	plain, err := age.Decrypt(bytes.NewReader(q.Status.Answer), identity)
	if err == nil {
		err = json.NewDecoder(plain).Decode(&a)
	}
	if err != nil {
		return fmt.Errorf("cannot read the platform's answer: %w", err)
	}
	return use(a)
}
