// Package bundles runs the mover for tests and benchmarks, with a real S3 server and without Kubernetes. It performs the steps that
// provider-backup performs before and after the mover runs.
package bundles

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/steading-dev/steading/local/s3"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/test/harness/slow"
)

// TenantUID is the UID of the tenant that owns the backups.
const TenantUID = "uid-of-acme"

// A Destination holds a bucket and a platform's backup keys.
type Destination struct {
	Server *s3.Server
	Config bucket.Config
	Bucket *bucket.Bucket
	Keys   *bundle.Keys
	// Entries holds the backup keys in the format of a Secret's data.
	Entries map[string][]byte
}

// Start starts an S3 server with its files in dir. The caller must stop it.
func Start(ctx context.Context, dir string) (*Destination, error) {
	return StartWith(ctx, s3.Options{Dir: dir})
}

// StartWith is like [Start], with all options of the server.
func StartWith(ctx context.Context, o s3.Options) (*Destination, error) {
	entries, err := bundle.GenerateKeys()
	if err != nil {
		return nil, err
	}
	d := &Destination{Entries: entries}
	if d.Keys, err = bundle.ParseKeys(entries); err != nil {
		return nil, err
	}
	d.Server, err = s3.Start(ctx, o)
	if err != nil {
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
	slow.Test(t)
	d, err := Start(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(d.Server.Stop)
	return d
}

// File returns the path at which the S3 server stores a file of a backup.
func (d *Destination) File(id, path string) string {
	return filepath.Join(d.Server.Objects, d.Config.Prefix, id, path)
}

// A Runner runs the mover with an order, and returns its report.
type Runner func(context.Context, mover.Order) mover.Report

// InProcess returns a Runner that runs the mover in this process, with the given container environment variables.
func InProcess(env ...string) Runner {
	return func(ctx context.Context, o mover.Order) mover.Report {
		return (&mover.Mover{Order: o, Env: env}).Run(ctx)
	}
}

// A FailedError holds the report of a mover that failed.
type FailedError struct{ mover.Report }

func (e FailedError) Error() string { return fmt.Sprintf("%s: %s", e.Reason, e.Message) }

// ReportOf returns the report in a [FailedError]. For any other error, it returns a report with only a message.
func ReportOf(err error) mover.Report {
	if failed, ok := errors.AsType[FailedError](err); ok {
		return failed.Report
	}
	return mover.Report{Message: fmt.Sprint(err)}
}

// Dump creates a new backup of the data that o.Store describes, with room for a volume of 10 GiB.
func (d *Destination) Dump(ctx context.Context, run Runner, o mover.Order) (*bundle.Bundle, error) {
	return d.DumpAfter(ctx, run, o, nil)
}

// DumpAfter is like Dump, for an order that may copy in several passes. It gives the passes an index and, unless last is nil, the full copy
// from that earlier backup.
func (d *Destination) DumpAfter(ctx context.Context, run Runner, o mover.Order, last *bundle.Bundle) (_ *bundle.Bundle, err error) {
	info := bundle.Info{
		ID: "acme/nightly/dev." + rand.Text(), Tenant: "acme", TenantUID: TenantUID, Environment: "dev", Export: "nightly",
		CreatedAt: time.Now(), Recipients: []string{d.Keys.Recipient()},
	}
	a := bundle.Artifact{Kind: o.Store.Kind(), Component: "db", Name: o.Store.Name, Path: bundle.Path(o.Store.Kind(), "db", o.Store.Name)}
	o.Action, o.Key, o.Recipients = mover.Dump, bundle.Key(info.ID, a.Path), info.Recipients
	var upload, indexUpload string
	if upload, o.Upload, err = d.begin(ctx, o.Key, 10<<30); err != nil {
		return nil, err
	}
	if o.Passes != nil {
		o.Passes = new(*o.Passes)
		o.Passes.IndexKey = bundle.Key(info.ID, bundle.IndexPath(a.Path))
		if indexUpload, o.Passes.Index, err = d.begin(ctx, o.Passes.IndexKey, 0); err == nil && last != nil {
			o.Passes.Since, err = d.link(ctx, last, *last.FullCopy(last.Artifacts[0]).Index)
		}
		if err != nil {
			return nil, err
		}
	}
	report := run(ctx, o)
	if !report.Done {
		return nil, FailedError{report}
	}
	err = d.Bucket.Complete(ctx, o.Key, upload, report.Size)
	v := report.Volume
	a.Size, a.DataSize, a.SHA256, a.Amended, a.WholeDataSize = report.Size, report.DataSize, report.SHA256, v.Amended, v.WholeDataSize
	a.PatchedSHA256 = v.PatchedSHA256
	a.DiskBytes = v.Needs.Bytes
	a.Inodes = v.Needs.Inodes
	if v.Difference {
		a.Base = new(last.FullCopy(last.Artifacts[0]))
	}
	if v.Index.Size > 0 {
		a.Index = &bundle.Artifact{Path: bundle.IndexPath(a.Path), Size: v.Index.Size, DataSize: v.Index.DataSize, SHA256: v.Index.SHA256}
		err = errors.Join(err, d.Bucket.Complete(ctx, o.Passes.IndexKey, indexUpload, v.Index.Size))
	}
	if err == nil {
		err = bundle.Seal(ctx, d.Bucket, d.Keys, bundle.Manifest{Info: info, Artifacts: []bundle.Artifact{a}})
	}
	if err != nil {
		return nil, err
	}
	return bundle.Open(ctx, d.Bucket, d.Keys, info.ID)
}

func (d *Destination) begin(ctx context.Context, key string, room int64) (id string, upload *mover.Upload, err error) {
	if id, err = d.Bucket.Begin(ctx, key); err == nil {
		upload, err = d.Bucket.PresignParts(ctx, key, id, room, time.Hour)
	}
	return id, upload, err
}

func (d *Destination) link(ctx context.Context, b *bundle.Bundle, a bundle.Artifact) (*mover.Download, error) {
	key, err := b.FileKey(ctx, a)
	if err != nil {
		return nil, err
	}
	url, err := d.Bucket.PresignGet(ctx, b.KeyOf(a), time.Hour)
	return mover.DownloadOf(a, url, key), err
}

// Signal returns the URL of a new signal for [mover.Passes], and the function that sets it.
func (d *Destination) Signal(ctx context.Context) (url string, say func(string) error, _ error) {
	key := "signals/" + rand.Text()
	url, err := d.Bucket.PresignGet(ctx, key, time.Hour)
	return url, func(text string) error { return d.Bucket.Put(ctx, key, strings.NewReader(text), int64(len(text))) }, err
}

// Restore restores a backup's first artifact to the location that o.Store describes. Unlike provider-backup, it does not verify the backup
// first.
func (d *Destination) Restore(ctx context.Context, run Runner, b *bundle.Bundle, o mover.Order) (err error) {
	a := b.Artifacts[0]
	o.Action, o.Passes = mover.Restore, nil
	if o.Download, err = d.link(ctx, b, a); err == nil && a.Base != nil {
		o.Base, err = d.link(ctx, b, *a.Base)
	}
	if err != nil {
		return err
	}
	if report := run(ctx, o); !report.Done {
		return FailedError{report}
	}
	return nil
}
