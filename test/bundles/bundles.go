// Package bundles does for tests and benchmarks what provider-backup does around a unit, with a real S3 server and no Kubernetes.
package bundles

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/steading-dev/steading/local/s3"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
)

// TenantUID is whose the bundles are.
const TenantUID = "uid-of-acme"

// A Destination is a bucket and a platform's keys.
type Destination struct {
	Server *s3.Server
	Config bucket.Config
	Bucket *bucket.Bucket
	Keys   *bundle.Keys
	// Entries are the keys as a Secret holds them.
	Entries map[string][]byte
}

// Start a server with its files in dir. The caller stops it.
func Start(ctx context.Context, dir string) (*Destination, error) {
	entries, err := bundle.GenerateKeys()
	if err != nil {
		return nil, err
	}
	d := &Destination{Entries: entries}
	if d.Keys, err = bundle.ParseKeys(entries); err != nil {
		return nil, err
	}
	if d.Server, err = s3.Start(ctx, s3.Options{Dir: dir}); err != nil {
		return nil, err
	}
	s := d.Server
	d.Config = bucket.Config{Endpoint: s.Endpoint, Bucket: s.Bucket, Prefix: "platform", AccessKeyID: s.AccessKeyID, SecretAccessKey: s.SecretAccessKey}
	d.Bucket, err = bucket.New(d.Config)
	return d, err
}

// New starts a destination for one test.
func New(t testing.TB) *Destination {
	t.Helper()
	if testing.Short() {
		t.Skip("the S3 server has to be built for this, and -short is set")
	}
	d, err := Start(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(d.Server.Stop)
	return d
}

// File is where the server keeps a file of a bundle.
func (d *Destination) File(id, path string) string {
	return filepath.Join(d.Server.Objects, d.Config.Prefix, id, path)
}

// A Runner carries out an order.
type Runner func(context.Context, mover.Order) mover.Report

// InProcess runs units with the variables of a container.
func InProcess(env ...string) Runner {
	return func(ctx context.Context, o mover.Order) mover.Report {
		return (&mover.Mover{Order: o, Env: env}).Run(ctx)
	}
}

// A FailedError has the report of a unit that failed.
type FailedError struct{ mover.Report }

func (e FailedError) Error() string { return fmt.Sprintf("%s: %s", e.Reason, e.Message) }

// ReportOf returns the report in an error. For any other error it has only a message.
func ReportOf(err error) mover.Report {
	if failed, ok := errors.AsType[FailedError](err); ok {
		return failed.Report
	}
	return mover.Report{Message: fmt.Sprint(err)}
}

// Dump makes a new bundle of the order's store, with room for a volume of 10 GiB.
func (d *Destination) Dump(ctx context.Context, run Runner, o mover.Order) (*bundle.Bundle, error) {
	info := bundle.Info{
		ID: "acme/nightly/dev." + rand.Text(), Tenant: "acme", TenantUID: TenantUID, Environment: "dev", Export: "nightly",
		CreatedAt: time.Now(), Recipients: []string{d.Keys.Recipient()},
	}
	a := bundle.Artifact{Kind: o.Store.Kind(), Component: "db", Name: o.Store.Name, Path: bundle.Path(o.Store.Kind(), "db", o.Store.Name)}
	o.Action, o.Key, o.Recipients = mover.Dump, bundle.Key(info.ID, a.Path), info.Recipients
	upload, err := d.Bucket.Begin(ctx, o.Key)
	if err != nil {
		return nil, err
	}
	if o.Upload, err = d.Bucket.PresignParts(ctx, o.Key, upload, 10<<30, time.Hour); err != nil {
		return nil, err
	}
	report := run(ctx, o)
	if !report.Done {
		return nil, FailedError{report}
	}
	if err := d.Bucket.Complete(ctx, o.Key, upload, report.Size); err != nil {
		return nil, err
	}
	a.Size, a.DataSize, a.SHA256 = report.Size, report.DataSize, report.SHA256
	if err := bundle.Seal(ctx, d.Bucket, d.Keys, bundle.Manifest{Info: info, Artifacts: []bundle.Artifact{a}}); err != nil {
		return nil, err
	}
	return bundle.Open(ctx, d.Bucket, d.Keys, info.ID)
}

// Restore a bundle's first artifact into the order's store. Unlike the provider, it does not verify the bundle first.
func (d *Destination) Restore(ctx context.Context, run Runner, b *bundle.Bundle, o mover.Order) (err error) {
	a := b.Artifacts[0]
	o.Action, o.Download = mover.Restore, &mover.Download{Size: a.Size, SHA256: a.SHA256}
	if o.Download.FileKey, err = b.FileKey(ctx, a); err != nil {
		return err
	}
	if o.Download.URL, err = d.Bucket.PresignGet(ctx, bundle.Key(b.ID, a.Path), time.Hour); err != nil {
		return err
	}
	if report := run(ctx, o); !report.Done {
		return FailedError{report}
	}
	return nil
}
