package mover_test

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/test/fakes/s3memory"
	"github.com/steading-dev/steading/test/harness/bundles"
	"github.com/steading-dev/steading/test/upgrade/recorded"
	"github.com/steading-dev/steading/test/upgrade/released"
)

func TestTheBundlesOfEachReleaseAreRestored(t *testing.T) {
	for _, r := range released.All[1:] {
		t.Run(r.Version, func(t *testing.T) {
			dir := filepath.Join("../../..", recorded.Dir(r))
			store := s3memory.Start(t, nil)
			store.Put(filesIn(filepath.Join(dir, "bucket")))
			d := &bundles.Destination{
				Bucket: must(bucket.New(bucket.Config{Endpoint: store.Endpoint, Bucket: s3memory.Name, Region: "test", AccessKeyID: "id", SecretAccessKey: "key"})),
				Keys:   must(bundle.ParseKeys(filesIn(filepath.Join(dir, "keys")))),
			}
			var formats []int
			for _, entry := range must(bundle.List(t.Context(), d.Bucket, "acme")) {
				b := must(bundle.Open(t.Context(), d.Bucket, d.Keys, entry.ID))
				check(b.Verify(t.Context()))
				formats = append(formats, b.SchemaVersion)
				want := string(must(os.ReadFile(filepath.Join(dir, fmt.Sprint("listing-", b.SchemaVersion)))))
				if got := sh(t, restored(t, d, b), listing); got != want {
					t.Errorf("format %d restores\n%s\nwant\n%s", b.SchemaVersion, got, want)
				}
			}
			slices.Sort(formats)
			if len(slices.Compact(formats)) != recorded.Formats(r) {
				t.Errorf("the recorded formats are %v, want 1 to %d", formats, recorded.Formats(r))
			}
		})
	}
}

// filesIn returns the contents of the files below a directory, by their relative paths.
func filesIn(dir string) map[string][]byte {
	all, files := map[string][]byte{}, os.DirFS(dir)
	check(fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			all[name], err = fs.ReadFile(files, name)
		}
		return err
	}))
	return all
}
