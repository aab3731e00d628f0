package catalog

import (
	"context"
	"encoding/json"
	"regexp"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/manifests"
)

// minSecretSweep and maxSecretSweep bound the time between two sweeps of a tenant's compose Secrets. A sweep is less frequent than a
// reconcile, because it creates and deletes a RoleBinding.
const minSecretSweep, maxSecretSweep = 10 * time.Second, 24 * time.Hour

// sweepComposeSecrets deletes the Secrets that kubectl steading up has written for environments that were deleted or expired a period ago.
// It returns the delay until the next sweep.
func (s *syncer) sweepComposeSecrets(ctx context.Context, c *Catalog, t *tenantState, period time.Duration) (time.Duration, error) {
	interval := min(max(period, minSecretSweep), maxSecretSweep)
	stored, _ := s.secretsSwept.Load(c.Tenant.Tenant)
	if last, ok := stored.(time.Time); ok && t.Now.Sub(last) < interval {
		return interval - t.Now.Sub(last), nil
	}
	needs, err := t.secretNeeds()
	if err != nil {
		return interval, err
	}
	covered, err := s.secretsWithAnEnd(ctx, c)
	if err != nil {
		return interval, err
	}
	err = s.withSecrets(ctx, c.Tenant, "compose.secrets", func() error {
		secrets := &corev1.SecretList{}
		err := s.rights.Uncached.List(ctx, secrets, client.InNamespace(names.TenantNamespace(c.Tenant.Tenant)), client.HasLabels{names.LabelComposeOf})
		for i := range secrets.Items {
			if secret := &secrets.Items[i]; err == nil && isComposeSecret(secret) && covered(secret) && !needs.include(secret) {
				err = s.deleteComposeSecret(ctx, c, t, secret, period)
			}
		}
		return err
	})
	if err == nil {
		s.secretsSwept.Store(c.Tenant.Tenant, t.Now)
	}
	return interval, errors.Wrap(err, "cannot delete the Secrets of deleted environments")
}

// secretsWithAnEnd returns a function that reports whether spec.backup.keepObsolete applies to a Secret. The field's default applies only
// to the Secrets that were created while the default was in effect.
func (s *syncer) secretsWithAnEnd(ctx context.Context, c *Catalog) (func(*corev1.Secret) bool, error) {
	schedule := &v1alpha1.BackupSchedule{}
	err := s.Client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Home(c.Tenant.Tenant)}, schedule)
	since := schedule.Status.AtProvider.DefaultsSince
	return func(secret *corev1.Secret) bool {
		return c.Settings.KeepObsolete != "" || since != nil && !secret.CreationTimestamp.Before(since)
	}, errors.Wrap(client.IgnoreNotFound(err), "cannot read the BackupSchedule")
}

// isComposeSecret reports whether up has written a Secret. The names of members' Secrets have a prefix.
func isComposeSecret(secret *corev1.Secret) bool {
	environment := secret.Labels[names.LabelComposeOf]
	return !manifests.IsApplied(secret) &&
		(strings.HasSuffix(secret.Name, names.ComposeSecret(environment)) || strings.HasSuffix(secret.Name, names.ComposeRuntimeSecret(environment)))
}

// deleteComposeSecret deletes an unused Secret if a period has passed since both its last write and the recorded deletion of its
// environment.
func (s *syncer) deleteComposeSecret(ctx context.Context, c *Catalog, t *tenantState, secret *corev1.Secret, period time.Duration) error {
	written, _ := time.Parse(time.RFC3339, secret.Annotations[names.AnnotationWrittenAt]) // Without the annotation, the time is zero.
	if t.Now.Sub(secret.CreationTimestamp.Time) < period || t.Now.Sub(written) < period {
		return nil
	}
	deletedAt, err := s.lastDeletion(ctx, t, client.MatchingLabels{names.LabelTenant: c.Tenant.Tenant, names.LabelEnvironment: secret.Labels[names.LabelComposeOf]})
	if err != nil || deletedAt.IsZero() || t.Now.Sub(deletedAt) < period {
		return err
	}
	// The precondition retains a Secret that up has just written again.
	return client.IgnoreNotFound(s.Client.Delete(ctx, secret, client.Preconditions{ResourceVersion: &secret.ResourceVersion}))
}

// composeSecretName matches the name of a compose Secret in the text of a claim. Searching the text covers every field that can refer to
// a Secret, and also the claims in backups of other releases.
var composeSecretName = regexp.MustCompile(`[-.a-z0-9]+\.compose[-a-z]*`)

// secretNeeds holds the names of the environments that exist or have a backup, and the names of the compose Secrets that they refer to.
type secretNeeds struct{ environments, secrets map[string]bool }

func (n secretNeeds) include(secret *corev1.Secret) bool {
	return n.environments[secret.Labels[names.LabelComposeOf]] || n.secrets[secret.Name]
}

func (t *tenantState) secretNeeds() (secretNeeds, error) {
	needs := secretNeeds{map[string]bool{}, map[string]bool{}}
	add := func(environment, claim string) {
		needs.environments[environment] = true
		for _, name := range composeSecretName.FindAllString(claim, -1) {
			needs.secrets[name] = true
		}
	}
	for _, c := range t.Claims() {
		if !Exists(&c) && c.Status.Power == "" && !manifests.IsApplied(&c) { // An environment that has been removed never runs again.
			continue
		}
		spec, err := json.Marshal(c.Spec)
		if err != nil {
			return needs, errors.Wrapf(err, "cannot encode Environment %s", c.Name)
		}
		add(c.Name, string(spec))
	}
	for e := range t.backups {
		add(e.Name, e.Claim)
	}
	return needs, nil
}
