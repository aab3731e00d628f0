package install

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/shellword"
)

const (
	// maxEarlierDestinations is the limit of the setting earlierDestinations.
	maxEarlierDestinations = 16

	earlierBackups = "Earlier backups"
)

// An earlierBucket is a destination that receives no new backups.
type earlierBucket struct {
	backupv1.Destination
	trial
}

// planEarlier adds the former destination to the earlier destinations, and tries them all. A run that changes the destination also removes
// those that no longer have backups.
func (b bucketPlanner) planEarlier(ctx context.Context) error {
	s := &b.buckets.settings
	candidates := slices.DeleteFunc(slices.Clone(s.EarlierDestinations), func(d backupv1.Destination) bool {
		return sameLocation(d, s.Destination) || b.moves && sameLocation(d, b.former)
	})
	if b.moves {
		candidates = slices.Insert(candidates, 0, b.former)
	}
	var kept []earlierBucket
	for i, d := range candidates {
		e := earlierBucket{d, b.tryEarlier(ctx, d)}
		if b.keeps(ctx, e, b.moves && i == 0) {
			kept = append(kept, e)
		}
	}
	if len(kept) > maxEarlierDestinations {
		return fmt.Errorf("the platform can read at most %d earlier destinations, so nothing was changed: "+
			"remove one from spec.earlierDestinations of provider-backup's ClusterProviderConfig", maxEarlierDestinations)
	}
	return b.write(kept)
}

// tryEarlier tries an earlier destination. If the server rejects its credential, and is also the server of the destination, it tries
// the destination's credential.
func (b bucketPlanner) tryEarlier(ctx context.Context, d backupv1.Destination) trial {
	name := d.CredentialsSecretRef.Name
	var credentials []*corev1.Secret
	if stored := b.storedSecret(name); stored != nil {
		credentials = append(credentials, stored)
	}
	if c := b.buckets.accepted; c != nil && b.explicit && !slices.Contains(credentials, c) && sameServer(d, b.buckets.settings.Destination) {
		credentials = append(credentials, c)
	}
	switch {
	case b.offline:
		return trial{}
	case len(credentials) == 0 && !d.PodIdentity:
		return trial{outcome: rejected, err: fmt.Errorf("its Secret %s does not exist", name)}
	}
	return b.try(ctx, d, reading, credentials...)
}

// keeps reports whether a destination stays in the settings, and notes in the plan what happens to its backups.
func (b bucketPlanner) keeps(ctx context.Context, e earlierBucket, isFormer bool) bool {
	where := describeBucket(e.Destination)
	switch failed := e.outcome == rejected || e.outcome == unreachable; {
	// Keeping a bucket that does not work would make every restore fail.
	case failed && (isFormer || e.credential == nil && b.changes()):
		b.warn(earlierBackups, fmt.Sprintf("those in %s can no longer be restored: %v. Nothing is deleted there, and --bucket %s reads them again",
			where, e.err, shellword.QuoteIfNeeded(bucketURL(e.Destination))))
		return false
	case failed && e.credential == nil:
		b.warn(earlierBackups, fmt.Sprintf("those in %s cannot be restored: %v", where, e.err))
		return true
	case failed:
		return true
	}
	count := ""
	if e.outcome == usable && b.changes() {
		c, listed := b.survey(ctx, e.Destination, e.trial)
		// The former destination receives backups until Helm has finished.
		if listed && c.Bundles == 0 && (!isFormer || len(b.at.tenants) == 0) {
			b.notes.Add(earlierBackups, where+" has none, and is no longer read")
			return false
		}
		if listed {
			count = fmt.Sprintf(", with %d backups", c.Bundles)
		}
		if c.Bundles == 1 {
			count = ", with 1 backup"
		}
	}
	b.notes.Add(earlierBackups, where+" stays readable"+count+". Remove it from spec.earlierDestinations before you delete it")
	return true
}

// write sets the earlier destinations in the values. If the stored credential is still needed for another bucket, the given credential gets
// its own Secret.
func (b bucketPlanner) write(kept []earlierBucket) error {
	s, given := &b.buckets.settings, b.buckets.credential
	renamed := given != nil && b.isShared(given, kept)
	if renamed {
		given.Name = b.unusedName(given)
		s.Destination.CredentialsSecretRef.Name = given.Name
	}
	var earlier []backupv1.Destination
	b.buckets.unusable = map[int]error{}
	for i, e := range kept {
		if e.outcome == usable {
			e.CredentialsSecretRef.Name = e.credential.Name
		}
		if (e.outcome == rejected || e.outcome == unreachable) && e.credential != nil {
			b.buckets.unusable[i] = e.err
		}
		earlier = append(earlier, e.Destination)
	}
	changed := !equality.Semantic.DeepEqual(earlier, s.EarlierDestinations)
	s.EarlierDestinations = earlier
	err := b.edit(func(v *values) error {
		if renamed {
			v.Settings.Backup.Destination.CredentialsSecretRef.Name = given.Name
		}
		if changed {
			v.Settings.Backup.EarlierDestinations = earlier
		}
		return nil
	})
	if err != nil || !changed || len(earlier) > 0 {
		return err
	}
	// Only an explicit empty list replaces a list that was not written by the chart.
	b.steading().Values, err = replaceSettings(b.steading().Values, backupProvider, fields{"earlierDestinations": []byte("[]")})
	return err
}

// isShared reports whether another bucket needs the credential that is stored under the name of the given one.
func (b bucketPlanner) isShared(given *corev1.Secret, kept []earlierBucket) bool {
	if b.storedSecret(given.Name) == nil {
		return false
	}
	uses := func(d backupv1.Destination) bool { return d.CredentialsSecretRef.Name == given.Name }
	byTenant := slices.ContainsFunc(b.buckets.settings.Tenants, func(t backupv1.TenantDestinations) bool { return slices.ContainsFunc(t.Destinations, uses) })
	return byTenant && b.moves || slices.ContainsFunc(kept, func(e earlierBucket) bool {
		return uses(e.Destination) && (e.outcome == untried || e.outcome == usable && e.credential != given)
	})
}

// unusedName returns a name for the Secret of a credential. It reuses the Secret of an interrupted run.
func (b bucketPlanner) unusedName(credential *corev1.Secret) string {
	for n := 2; ; n++ {
		name := fmt.Sprintf("%s-%d", defaultBucketSecret, n)
		if has := b.storedSecret(name); has == nil || maps.EqualFunc(has.Data, credential.Data, bytes.Equal) {
			return name
		}
	}
}
