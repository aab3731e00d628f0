package mover_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/pem"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"filippo.io/age"

	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/harness/bundles"
)

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func script(text string) []string { return []string{"sh", "-ec", text} }

// A fileStore dumps a file of random bytes, and restores it under another name once its input has ended.
type fileStore struct {
	dir   string
	order mover.Order
}

func newFileStore(t *testing.T, size int64) fileStore {
	dir := t.TempDir()
	check(os.WriteFile(dir+"/old", must(io.ReadAll(io.LimitReader(rand.Reader, size))), 0o600))
	return fileStore{dir, mover.Order{Store: datastores.Store{
		Name: "file", Dump: []string{"cat", dir + "/old"}, Restore: append(script(`cd "$0"; cat >half; mv half new`), dir),
	}}}
}

func (s fileStore) roundTrip(t *testing.T, d *bundles.Destination, run bundles.Runner) {
	t.Helper()
	b := must(d.Dump(t.Context(), run, s.order))
	check(b.Verify(t.Context()))
	check(d.Restore(t.Context(), run, b, s.order))
	if old := must(os.ReadFile(s.dir + "/old")); !bytes.Equal(old, must(os.ReadFile(s.dir+"/new"))) || b.Artifacts[0].DataSize != int64(len(old)) {
		t.Errorf("other bytes came back from %+v", b.Artifacts[0])
	}
}

// changing returns a runner that modifies each order before running it.
func changing(change func(*mover.Order), run bundles.Runner) bundles.Runner {
	return func(ctx context.Context, o mover.Order) mover.Report {
		change(&o)
		return run(ctx, o)
	}
}

func withParts(size int64, run bundles.Runner) bundles.Runner {
	return changing(func(o *mover.Order) {
		if o.Upload != nil {
			o.Upload.PartSize, o.Upload.MD5 = size, true
		}
	}, run)
}

func TestTheMoverUsesLessThan128MiB(t *testing.T) {
	d, dir := bundles.New(t), t.TempDir()
	program := must(bundles.BuildProgram(t.Context(), dir))
	newFileStore(t, 0).roundTrip(t, d, program.Run)
	s := newFileStore(t, 80<<20)
	// Test the largest parts that are buffered in memory, and parts that are buffered in files.
	for _, size := range []int64{8 << 20, 35 << 20} {
		s.roundTrip(t, d, withParts(size, program.Run))
	}
	t.Logf("peak: %d MiB", program.Peak>>20)
	if program.Peak == 0 || program.Peak > 128<<20 {
		t.Errorf("it took %d MiB", program.Peak>>20)
	}
	if left := must(filepath.Glob(dir + "/part*")); len(left) > 0 {
		t.Errorf("it left %v", left)
	}
}

// cutOff breaks a connection after some MiB.
type cutOff struct {
	http.ResponseWriter
	left int
}

func (c *cutOff) Write(b []byte) (int, error) {
	if c.left -= len(b); c.left < 0 {
		panic(http.ErrAbortHandler)
	}
	return c.ResponseWriter.Write(b)
}

func TestDumpWorksWithAnUnreliableStoreAndAPrivateCA(t *testing.T) {
	d, s := bundles.New(t), newFileStore(t, 9<<20)
	proxy := httputil.NewSingleHostReverseProxy(must(url.Parse(d.Server.Endpoint)))
	var requests atomic.Int32
	front := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch requests.Add(1) % 3 {
		case 1:
			_, _ = io.Copy(io.Discard, r.Body)
			w.WriteHeader(http.StatusServiceUnavailable)
		case 2:
			panic(http.ErrAbortHandler)
		default:
			proxy.ServeHTTP(&cutOff{w, 4 << 20}, r)
		}
	}))
	front.Config.ErrorLog = log.New(io.Discard, "", 0)
	front.StartTLS()
	defer front.Close()
	d.Config.UnitEndpoint = front.URL
	d.Bucket = must(bucket.New(d.Config))

	_, err := d.Dump(t.Context(), bundles.InProcess(), s.order)
	if r := bundles.ReportOf(err); r.Reason != mover.StoreUnreachable || !strings.Contains(r.Message, "certificate") {
		t.Errorf("without the CA: %+v", r)
	}
	s.order.CA = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: front.Certificate().Raw})
	s.roundTrip(t, d, bundles.InProcess())
	if requests.Load() < 15 {
		t.Errorf("%d requests, want three each for two parts and three ranges", requests.Load())
	}
}

func TestFailedDumpsReportTheCause(t *testing.T) {
	d, s := bundles.New(t), newFileStore(t, 1<<20)
	for says, tc := range map[string]struct {
		change func(*mover.Order)
		reason string
	}{
		"enlarge the volumes": {func(o *mover.Order) { o.Upload.PartSize, o.Upload.Parts = 1000, o.Upload.Parts[:2] }, mover.TooLarge},
		"403":                 {func(o *mover.Order) { o.Upload.URL += "&changed=1" }, mover.StoreRefused},
		"recipients":          {func(o *mover.Order) { o.Recipients = nil }, mover.InvalidOrder},
		"has no redis-dump":   {func(o *mover.Order) { o.Store.Dump = []string{"redis-dump"} }, mover.CommandFailed},
		"sh: error: no [redacted] (exit status 3)": {func(o *mover.Order) {
			o.Store.Dump = script(`echo half; printf 'hello\nerror: no %s\na row\n' "$DB_PASSWORD" >&2; exit 3`)
		}, mover.CommandFailed},
	} {
		_, err := d.Dump(t.Context(), changing(tc.change, bundles.InProcess("DB_PASSWORD=hunter2")), s.order)
		if r := bundles.ReportOf(err); r.Reason != tc.reason || !strings.Contains(r.Message, says) || strings.Contains(r.Message, "X-Amz") {
			t.Errorf("got %+v, want %s: %s", r, tc.reason, says)
		}
	}
}

func TestACommandNeverSeesTheEndOfADamagedArtifact(t *testing.T) {
	d, s := bundles.New(t), newFileStore(t, 2<<20)
	b := must(d.Dump(t.Context(), bundles.InProcess(), s.order))
	for name, change := range map[string]func(*mover.Order){
		"size":   func(o *mover.Order) { o.Download.Size++ },
		"key":    func(o *mover.Order) { o.Download.FileKey[0]++ },
		"digest": func(o *mover.Order) { o.Download.SHA256 = "0" },
	} {
		r := bundles.ReportOf(d.Restore(t.Context(), changing(change, bundles.InProcess()), b, s.order))
		if _, err := os.Stat(s.dir + "/new"); err == nil || r.Reason != mover.BundleDamaged || r.Changed != (name == "digest") {
			t.Errorf("another %s: %+v, committed: %t", name, r, err == nil)
		}
	}
}

func TestReachAndCheck(t *testing.T) {
	d, o := bundles.New(t), newFileStore(t, 0).order
	o.Action, o.Store.Check = mover.Check, script(`test "$STEADING_HOST" = db`)
	for host, want := range map[string]bool{"db:1": true, "other": false} {
		if o.Host = host; bundles.InProcess()(t.Context(), o).Done != want {
			t.Errorf("the check of %s is not %t", host, want)
		}
	}
	o = mover.Order{Action: mover.Reach, Download: &mover.Download{URL: must(d.Bucket.PresignGet(t.Context(), "nothing", time.Hour))}}
	if r := bundles.InProcess()(t.Context(), o); !r.Done {
		t.Errorf("a store that runs: %+v", r)
	}
	mute := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
	defer mute.Close()
	o.Download.URL = mute.URL + "?X-Amz-Signature=1"
	if r := (&mover.Mover{Order: o, Patience: time.Nanosecond}).Run(t.Context()); r.Reason != mover.StoreUnreachable || strings.Contains(r.Message, "X-Amz") {
		t.Errorf("a store that hangs up: %+v", r)
	}
}

func TestADumpTestsTheBucketFirst(t *testing.T) {
	for status, fails := range map[int]bool{http.StatusOK: false, http.StatusForbidden: true} {
		store := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }))
		o := newFileStore(t, 1).order
		o.Action = mover.Dump
		o.Key, o.Recipients = "acme/bundle/data.zst.age", []string{must(age.GenerateX25519Identity()).Recipient().String()}
		o.Upload = &mover.Upload{URL: store.URL + "?uploadId=1", PartSize: 1 << 20, Parts: []string{"partNumber=1"}}
		o.Trial = &mover.Upload{URL: store.URL + "?uploadId=2", PartSize: 1 << 10, Parts: []string{"partNumber=1"}}
		if r := bundles.InProcess()(t.Context(), o); r.Done == fails || r.TrialFailed != fails || (r.DataSize == 0) != fails {
			t.Errorf("with the status %d: %+v", status, r)
		}
		store.Close()
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte("{\"size\":1}\n" + `{"reason":"TooLarge","message":"a\nb"}`))
	f.Add([]byte(`{"done":true,"size":-1}`))
	f.Add(must(mover.Order{Action: mover.Reach, Download: &mover.Download{}}.Marshal()))
	f.Fuzz(func(t *testing.T, text []byte) {
		if r, _ := mover.ParseReport(text); r.Size < 0 || len(r.Message) > 600 || strings.ContainsAny(r.Message, "\n\x1b") {
			t.Errorf("got %+v", r)
		}
		if o, err := mover.ParseOrder(text); err == nil {
			must(o.Marshal())
		}
	})
}
