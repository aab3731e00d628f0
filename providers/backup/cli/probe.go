package cli

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/httptransport"
	"github.com/steading-dev/steading/providers/backup/recovery"
)

// maxOpened limits the number of environments whose bundles [Probe.Contents] opens.
const maxOpened = 50

// A Dialer opens a network connection.
type Dialer = func(ctx context.Context, network, address string) (net.Conn, error)

// A Probe inspects a destination that a platform may not use yet. It leaves no object in the bucket.
type Probe struct {
	bucket *bucket.Bucket
}

// NewProbe returns a probe for a destination of provider-backup's config, given as JSON. If inCluster is true, dial connects from the
// platform's cluster. Otherwise it connects from this computer, and may be nil.
func NewProbe(destination []byte, credential *corev1.Secret, dial Dialer, inCluster bool) (Probe, error) {
	config, err := recovery.BucketConfig(destination, credential)
	if err != nil {
		return Probe{}, err
	}
	config.Dial = dial
	config.NoProxy = inCluster
	if !inCluster {
		config.Endpoint = cmp.Or(config.PublicEndpoint, config.Endpoint)
	}
	b, err := bucket.New(config)
	return Probe{b}, err
}

// TryReading returns an error if the bucket cannot be listed.
func (p Probe) TryReading(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, tryTimeout)
	defer cancel()
	_, err := p.bucket.List(ctx, "no-tenant") // No tenant has this name, so the response is small.
	return err
}

// TryWriting runs the test that precedes each backup.
func (p Probe) TryWriting(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 3*tryTimeout)
	defer cancel()
	return p.bucket.Check(ctx)
}

// Rejected reports whether an error is the response of a server, as opposed to a network error.
func Rejected(err error) bool { return errors.Is(err, bucket.ErrServer) }

// Denied reports whether an error is a response about the credential's permissions or the bucket's quota. Other responses may come from an
// HTTP proxy that cannot reach the server.
func Denied(err error) bool {
	return bucket.Code(err) == "AccessDenied" || errors.Is(err, httptransport.ErrFull)
}

// RejectedEverywhere reports whether an error is a response that does not depend on the client's network. AccessDenied does, because a
// bucket's policy can admit only the cluster's network, and so do the responses of an HTTP proxy.
func RejectedEverywhere(err error) bool {
	return slices.Contains([]string{"InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "NoSuchBucket"}, bucket.Code(err))
}

// Contents summarizes the objects in a destination.
type Contents struct {
	// Bundles includes the bundles that are still being written.
	Bundles, Kits int
	// Unreadable lists the environments, as TENANT/NAME, that have a bundle which the keys cannot open.
	Unreadable []string
}

// Empty reports whether the destination has neither bundles nor recovery kits.
func (c Contents) Empty() bool { return c.Bundles+c.Kits == 0 }

// Contents lists the destination. Unless keys is nil, it also tries them on the oldest and the newest bundle of each environment.
func (p Probe) Contents(ctx context.Context, keys map[string][]byte) (c Contents, _ error) {
	files, err := bundle.ListFiles(ctx, p.bucket, "")
	if err != nil {
		return c, err
	}
	// Skip the deeper folders, which belong to other destinations in the same bucket.
	byEnvironment := map[string][]string{}
	for _, e := range files.Entries() {
		if strings.Count(e.ID, "/") != 2 {
			continue
		}
		c.Bundles++
		tenant, _, _ := strings.Cut(e.ID, "/")
		if _, name, _ := names.BundleOf(e.ID); e.Complete {
			byEnvironment[tenant+"/"+name] = append(byEnvironment[tenant+"/"+name], e.ID)
		}
	}
	for _, file := range files {
		if _, isKit := names.KitOf(file); isKit {
			c.Kits++
		}
	}
	if keys == nil {
		return c, nil
	}
	c.Unreadable, err = p.unreadable(ctx, keys, byEnvironment)
	return c, err
}

func (p Probe) unreadable(ctx context.Context, entries map[string][]byte, byEnvironment map[string][]string) (all []string, _ error) {
	keys, _ := bundle.ParseKeys(entries) // Ignore the error: invalid keys open no bundle.
	environments := slices.Sorted(maps.Keys(byEnvironment))
	if keys == nil {
		return environments, nil
	}
	for _, environment := range environments[:min(len(environments), maxOpened)] {
		ids := slices.SortedFunc(slices.Values(byEnvironment[environment]), func(a, b string) int {
			_, _, first := names.BundleOf(a)
			_, _, second := names.BundleOf(b)
			return strings.Compare(first, second)
		})
		for _, id := range slices.Compact([]string{ids[0], ids[len(ids)-1]}) {
			_, err := bundle.Open(ctx, p.bucket, keys, id)
			reason := bundle.ReasonOf(err)
			if err != nil && reason == "" {
				return nil, err
			}
			if reason == bundle.WrongKey || reason == bundle.UnknownSigner {
				all = append(all, environment)
			}
		}
	}
	return slices.Compact(all), nil
}
