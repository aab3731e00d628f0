package recoverykit

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/policy"
	"github.com/steading-dev/steading/providers/backup/recovery"
)

// A round holds the state of one reconcile of a config that enables recovery kits.
type round struct {
	saver
	config *v1alpha1.ClusterProviderConfig
	status *v1alpha1.RecoveryKitStatus
	now    time.Time
}

func (r round) run(ctx context.Context) error {
	schedule, err := policy.ParseSchedule(r.config.Spec.RecoveryKit.Schedule, "")
	if err != nil {
		return errors.Wrap(err, "invalid spec.recoveryKit")
	}
	b, err := r.catalogs.PlatformBucket(ctx, r.config.Spec.DefaultDestination())
	if err != nil {
		return err
	}
	written, err := r.list(ctx, b)
	if err != nil {
		return err
	}
	r.describe(written, schedule)
	if !r.status.Next.After(r.now) {
		if err := r.write(ctx, b); err != nil {
			return err
		}
		written = append(written, r.now)
		r.status.Recipients = r.config.Spec.RecoveryKit.Recipients
		r.describe(written, schedule)
	}
	if r.inherited() { // Delete nothing until this platform has written its own kit.
		return nil
	}
	return r.expire(ctx, b, written)
}

// list returns the timestamps of the kits in the bucket, oldest first. It ignores kits with a future timestamp, which would prevent new
// kits from becoming due.
func (r round) list(ctx context.Context, b *bucket.Bucket) (written []time.Time, _ error) {
	keys, err := b.List(ctx, names.Kits)
	for _, key := range slices.Sorted(slices.Values(keys)) {
		if at, ok := names.KitOf(key); ok && !at.After(r.now) {
			written = append(written, at)
		}
	}
	return written, err
}

// describe records the newest kit, and when the next kit is due, in the status.
func (r round) describe(written []time.Time, schedule *policy.Schedule) {
	s := r.status
	known := s.Newest
	s.Newest = ""
	s.LastSuccess = nil
	if len(written) > 0 {
		last := written[len(written)-1]
		s.Newest = names.Kit(last)
		s.LastSuccess = new(metav1.NewTime(last))
	}
	if s.Newest < known { // The kit that was encrypted to s.Recipients is gone.
		s.Recipients = nil
	}
	switch {
	case r.inherited():
		s.Next = new(metav1.NewTime(r.firstKit(schedule)))
	case s.LastSuccess != nil && slices.Equal(s.Recipients, r.config.Spec.RecoveryKit.Recipients):
		s.Next = new(metav1.NewTime(schedule.Next(s.LastSuccess.Time)))
	case s.Next == nil || s.Next.After(r.now):
		s.Next = new(metav1.NewTime(r.now))
	}
}

const (
	// recoveryTime is how long a rebuilt platform waits for its recovery to finish.
	recoveryTime = time.Hour
	// settleTime is how long the recovered claims have to get their composites, whose UIDs a kit records.
	settleTime = time.Minute
)

// firstKit returns when a rebuilt platform writes its first kit. A kit of the platform before its recovery must not become the newest kit.
// After the recovery the kit is urgent, because new bundles belong to Tenant UIDs that the older kits do not have.
func (r round) firstKit(schedule *policy.Schedule) time.Time {
	if finished := r.annotatedTime(recovery.AnnotationFinishedAt); !finished.IsZero() {
		return finished.Add(settleTime)
	}
	return schedule.Next(r.rebuiltAt().Add(recoveryTime))
}

// inherited reports whether the platform was rebuilt, and has written no kit since.
func (r round) inherited() bool {
	if r.status.LastSuccess == nil {
		return !r.annotatedTime(recovery.AnnotationRecoveredAt).IsZero()
	}
	return r.status.LastSuccess.Time.Before(r.rebuiltAt())
}

// rebuiltAt returns the time of the config's creation, or of the latest step of its recovery.
func (r round) rebuiltAt() time.Time {
	times := []time.Time{r.config.CreationTimestamp.Time, r.annotatedTime(recovery.AnnotationRecoveredAt), r.annotatedTime(recovery.AnnotationFinishedAt)}
	return slices.MaxFunc(times, time.Time.Compare)
}

// annotatedTime returns the time in an annotation of the config, or the zero time.
func (r round) annotatedTime(key string) time.Time {
	at, _ := time.Parse(time.RFC3339, r.config.Annotations[key])
	return at
}

func (r round) write(ctx context.Context, b *bucket.Bucket) error {
	k, err := r.collect(ctx)
	if err != nil {
		return err
	}
	// Verify that the kit contains the backup config and keys. A kit is useless without them.
	d, err := recovery.OpenDestination(ctx, k, "")
	if err != nil {
		return err
	}
	recipients := r.config.Spec.RecoveryKit.Recipients
	if err := d.CheckKitRecipients(recipients); err != nil {
		return err
	}
	var file bytes.Buffer
	if err := k.Write(&file, recipients); err != nil {
		return errors.Wrap(err, "cannot encrypt to spec.recoveryKit.recipients")
	}
	return b.Put(ctx, names.Kit(r.now), &file, int64(file.Len()))
}

func (r round) expire(ctx context.Context, b *bucket.Bucket, written []time.Time) error {
	var all []policy.Backup
	for _, at := range slices.CompactFunc(written, time.Time.Equal) { // Kits written in the same second share a key.
		all = append(all, policy.Backup{ID: names.Kit(at), Time: at, Scheduled: true, Verified: true})
	}
	k := ptr.Deref(r.config.Spec.RecoveryKit.Keep, steading.Retention{})
	keep := policy.Keep{Last: int(k.Last), Daily: int(k.Daily), Weekly: int(k.Weekly), Monthly: int(k.Monthly), Yearly: int(k.Yearly)}
	for _, key := range keep.Decide(all, time.UTC).Expired {
		if err := b.Delete(ctx, key); err != nil {
			return errors.Wrap(err, "the new kit was written, but an old kit cannot be deleted")
		}
	}
	return nil
}
