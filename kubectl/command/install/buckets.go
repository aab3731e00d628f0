package install

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/shellword"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

const addKeysAdvice = "To add the keys of these backups, pass their file with --backup-keys"

// A bucketPlan holds the backup destinations after the run, and the results of trying them.
type bucketPlan struct {
	// settings are provider-backup's settings after the run.
	settings backupSettings
	// leftovers is a merge patch that removes the hand-written fields of the former destination.
	leftovers fields
	// credential is the Secret with the given credential, if it has to be written.
	credential *corev1.Secret
	// accepted is the credential that the destination has accepted, or nil.
	accepted *corev1.Secret
	// contents summarizes the destination, if listed is true.
	contents bundles.Contents
	listed   bool
	// failure is the reason why backups fail after the run.
	failure error
	// unusable holds the reasons why earlier destinations cannot be read, by their index in the settings.
	unusable map[int]error
}

// A bucketPlanner tries the destinations, and chooses their credentials.
type bucketPlanner struct {
	*plan
	bucketTester
	// explicit is true with --bucket. Only then are the AWS variables read, since they may otherwise be meant for the cluster.
	explicit bool
	// moves is true if the former destination stops receiving backups.
	moves bool
	// offline is true if no bucket is contacted.
	offline bool
}

// planBuckets tries the bucket, and keeps the earlier destinations readable. It returns an error if the run asks for a bucket that does not
// work. If the platform already has that bucket, the failure is only reported, so that it does not block an upgrade.
func (o *Install) planBuckets(ctx context.Context, p *plan) error {
	b := bucketPlanner{plan: p, bucketTester: bucketTester{dial: o.Checks.Dial}, explicit: o.Backups.Bucket != "", offline: o.Print != ""}
	if err := b.readSettings(); err != nil {
		return err
	}
	s := &p.buckets.settings
	if !s.on() && !p.values.ObjectStore.on() {
		return nil
	}
	b.moves = p.former.Bucket != "" && !sameLocation(p.former, s.Destination)
	if b.changes() && !o.DryRun && (o.Yes || terminal.Is(o.In)) {
		b.relays = &relays{Install: o, plan: p, started: map[string]client.Ref{}}
		defer b.relays.stop(ctx)
	}
	if s.on() && !b.offline {
		if err := b.tryDestination(ctx); err != nil {
			return cmp.Or(ctx.Err(), err)
		}
	}
	return cmp.Or(b.planEarlier(ctx), ctx.Err())
}

// changes reports whether the run names a bucket, or leaves one.
func (b bucketPlanner) changes() bool { return b.explicit || b.moves }

// readSettings computes the settings after the run. Helm cannot remove a field that an operator has set by hand, such as the folder of the
// former bucket, so it records those fields as leftovers.
func (b bucketPlanner) readSettings() (err error) {
	b.buckets.settings, err = b.plannedBackups()
	if err != nil || !b.explicit {
		return err
	}
	planned, chosen := &b.buckets.settings.Destination, b.values.Settings.Backup.Destination
	withLeftovers := *planned
	planned.Prefix = chosen.Prefix
	if !sameServer(b.former, chosen) {
		copyServerSettings(planned, chosen)
	}
	b.buckets.leftovers, err = difference(withLeftovers, *planned)
	return err
}

// tryDestination tries the bucket for new backups. The given credential replaces the stored one only if the server rejects the stored one,
// and accepts the given one.
func (b bucketPlanner) tryDestination(ctx context.Context) error {
	d := b.buckets.settings.Destination
	stored := b.storedSecret(d.CredentialsSecretRef.Name)
	given, noGiven := givenCredential(d.CredentialsSecretRef.Name)
	var credentials []*corev1.Secret
	if stored != nil {
		credentials = append(credentials, stored)
	}
	differs := b.explicit && given != nil && (stored == nil || !maps.EqualFunc(stored.Data, given.Data, slices.Equal))
	if differs {
		credentials = append(credentials, given)
	}
	if len(credentials) == 0 && !d.PodIdentity {
		if b.explicit {
			return noGiven
		}
		b.buckets.failure = fmt.Errorf("the Secret %s with the bucket's credential does not exist", d.CredentialsSecretRef.Name)
		return nil
	}
	t := b.try(ctx, d, writing, credentials...)
	switch {
	case t.outcome == rejected && b.changes(), t.outcome == unreachable && b.explicit:
		return b.refusal(t, stored, given)
	case t.outcome == rejected, t.outcome == unreachable:
		b.buckets.failure = t.err
		return nil
	case t.outcome == untried:
		b.warn("Bucket", fmt.Sprintf("was not tried: %v. Check it with a backup", t.err))
	case differs && stored != nil && t.credential == stored:
		b.notes.Add("Credential", "the bucket accepts the one in the Secret "+stored.Name+", so "+credentialVariables+" are not used")
	case t.credential == given && stored != nil:
		b.notes.Add("Credential", "the bucket rejects the one in the Secret "+stored.Name+", so the one in "+credentialVariables+" is used")
	}
	if differs && t.credential == given && (stored == nil || t.outcome == usable) {
		b.buckets.credential = given
	}
	if t.outcome == usable {
		b.buckets.accepted = t.credential
	}
	if b.keys.secret == nil {
		b.buckets.failure = fmt.Errorf("the Secret %s with the backup keys does not exist", keysSecret(b.values, b.at))
	}
	if t.outcome == usable && (b.changes() || b.keys.generated || b.saved.keys != nil) {
		b.buckets.contents, b.buckets.listed = b.survey(ctx, d, t)
	}
	return nil
}

func (b bucketPlanner) refusal(t trial, stored, given *corev1.Secret) error {
	remedy := "Check that the cluster can connect to the server. If only provider-backup can, set settings.backup.destination with --values instead"
	switch {
	case t.outcome == unreachable:
	case errors.As(t.err, new(finalError)):
		remedy = "Correct --bucket or the backup settings"
	case stored == nil:
		remedy = "The credential is from " + credentialVariables
	case t.credential == given:
		remedy = "The bucket rejects both the credential in the Secret " + stored.Name + ", and the one in " + credentialVariables
	default:
		remedy = "The credential is from the Secret " + stored.Name + ". To replace it, set " + credentialVariables + " to a long-term access key, and pass --bucket"
	}
	return fmt.Errorf("cannot use %s, so nothing was changed: %w. %s", describeBucket(b.buckets.settings.Destination), t.err, remedy)
}

// survey lists a usable bucket, and warns about the backups that the keys cannot open.
func (b bucketPlanner) survey(ctx context.Context, d backupv1.Destination, t trial) (_ bundles.Contents, listed bool) {
	var keys map[string][]byte
	if b.keys.secret != nil {
		keys = b.keys.secret.Data
	}
	c, err := t.probe.Contents(ctx, keys)
	if err != nil {
		b.warn("Bucket", fmt.Sprintf("the backups in %s were not checked: %v", describeBucket(d), err))
		return c, false
	}
	if n := len(c.Unreadable); n > 0 {
		const shown = 3
		environments := strings.Join(c.Unreadable[:min(n, shown)], ", ")
		if n > shown {
			environments += " and others"
		}
		remedy := addKeysAdvice
		if c.Kits > 0 {
			remedy += ", or recover from a kit, which adds them"
		}
		b.warn("Backup keys", "cannot open backups of "+environments+" in "+describeBucket(d)+". "+remedy)
	}
	return c, true
}

// credentialSteps returns the step that stores the given credential.
func (o *Install) credentialSteps(p *plan) []step {
	c := p.buckets.credential
	if c == nil {
		return nil
	}
	if has := p.at.secret(c.Name); has != nil && has.Data["sessionToken"] != nil {
		c.Data["sessionToken"] = nil // The patch removes the token of the replaced credential.
	}
	return o.secretSteps([]*corev1.Secret{c}, p.at)
}

// leftoverSteps returns the step that removes the hand-written fields of the former destination.
func (o *Install) leftoverSteps(p *plan) []step {
	if len(p.buckets.leftovers) == 0 {
		return nil
	}
	what := "Remove the former bucket's " + strings.Join(slices.Sorted(maps.Keys(p.buckets.leftovers)), ", ") + " from the backup settings"
	return []step{{what, func(ctx context.Context) error {
		return o.Caller.Patch(ctx, configsOf("backup").Named("", names.DefaultProviderConfig), map[string]map[string]fields{"spec": {"destination": p.buckets.leftovers}})
	}}}
}

// printBackupAdvice prints what the operator has to do so that backups complete, and can be restored.
func (o *Install) printBackupAdvice(p *plan) {
	o.printKeyAdvice(p)
	b := p.buckets
	if b.failure != nil {
		terminal.Sayf(o.Out, "Warning: backups fail: %v. Set %s to a valid credential, and run:", b.failure, credentialVariables)
		terminal.Say(o.Out, "  kubectl steading install --bucket "+shellword.QuoteIfNeeded(bucketURL(b.settings.Destination)))
	}
	for _, i := range slices.Backward(slices.Sorted(maps.Keys(b.unusable))) { // Removing an entry changes the later indexes.
		d := b.settings.EarlierDestinations[i]
		if b.failure != nil && sameServer(d, b.settings.Destination) { // The new credential may repair both buckets.
			continue
		}
		terminal.Sayf(o.Out, "Warning: restores fail, because %s is an earlier destination that cannot be read: %v. "+
			"Repair the bucket or its Secret %s. To give up its backups instead, run:", describeBucket(d), b.unusable[i], d.CredentialsSecretRef.Name)
		terminal.Sayf(o.Out, `  kubectl patch clusterproviderconfigs.backup.steading.dev default --type json -p '[{"op":"remove","path":"/spec/earlierDestinations/%d"}]'`, i)
	}
}
