package install

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

// An outcome classifies the result of trying a bucket.
type outcome int

const (
	// untried means that this computer cannot use the bucket, but the platform may be able to.
	untried outcome = iota
	usable
	rejected
	// unreachable means that neither this computer nor a pod can connect to the bucket's server.
	unreachable
)

// An access is what the platform does with a bucket.
type access int

const (
	reading access = iota
	writing
)

// A trial is the result of trying a bucket with a credential.
type trial struct {
	outcome outcome
	// err explains every outcome other than usable.
	err        error
	credential *corev1.Secret
	probe      bundles.Probe
}

// A bucketTester tries buckets from this computer, and otherwise from a pod.
type bucketTester struct {
	dial bundles.Dialer
	// relays is nil if no pod may be started.
	relays *relays
}

// try tries the credentials in order, until the server does not reject one.
func (t bucketTester) try(ctx context.Context, d backupv1.Destination, a access, credentials ...*corev1.Secret) (last trial) {
	if d.PodIdentity {
		return trial{err: errors.New("only provider-backup has the pod identity")}
	}
	for _, credential := range credentials {
		last = t.tryCredential(ctx, d, a, credential)
		if last.outcome != rejected {
			break
		}
	}
	return last
}

func (t bucketTester) tryCredential(ctx context.Context, d backupv1.Destination, a access, credential *corev1.Secret) trial {
	local := attempt(ctx, d, a, credential, t.dial, false)
	if local.outcome == usable || bundles.RejectedEverywhere(local.err) || errors.As(local.err, new(finalError)) {
		return local
	}
	if t.relays != nil {
		dial, err := t.relays.to(ctx, d)
		if err == nil {
			return attempt(ctx, d, a, credential, dial, true)
		}
		local.err = fmt.Errorf("%w; %w", local.err, err)
	}
	// A bucket's policy may admit only the cluster's network, so a denial counts only if a pod was to confirm it.
	if t.relays == nil || !bundles.Denied(local.err) {
		local.outcome = untried
	}
	return local
}

func attempt(ctx context.Context, d backupv1.Destination, a access, credential *corev1.Secret, dial bundles.Dialer, inCluster bool) trial {
	t := trial{outcome: rejected, credential: credential}
	text, err := json.Marshal(d)
	if err == nil {
		t.probe, err = bundles.NewProbe(text, credential, dial, inCluster)
	}
	if err != nil {
		t.err = finalError{err}
		return t
	}
	t.err = t.probe.TryReading(ctx)
	if t.err != nil && !bundles.Rejected(t.err) {
		t.outcome = unreachable
		return t
	}
	if t.err == nil && a == writing {
		t.err = t.probe.TryWriting(ctx)
	}
	if t.err == nil {
		t.outcome = usable
	}
	return t
}
