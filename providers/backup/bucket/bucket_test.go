package bucket_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/harness/bundles"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func send(method, url, body string) int {
	response := must(http.DefaultClient.Do(must(http.NewRequest(method, url, strings.NewReader(body))))) //nolint:bodyclose // It is closed.
	_ = response.Body.Close()
	return response.StatusCode
}

func TestCheckErrorsNameTheRemedy(t *testing.T) {
	d := bundles.New(t)
	if err := d.Bucket.Check(t.Context()); err != nil {
		t.Fatal(err)
	}
	late := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Date", time.Now().Add(-time.Hour).UTC().Format(http.TimeFormat))
	}))
	defer late.Close()
	for want, change := range map[string]func(*bucket.Config){
		"create the bucket":           func(c *bucket.Config) { c.Bucket = "other" },
		"check the secret access key": func(c *bucket.Config) { c.SecretAccessKey += "x" },
		"access key ID":               func(c *bucket.Config) { c.AccessKeyID = "nobody" },
		"needs an access key":         func(c *bucket.Config) { c.AccessKeyID = "" },
		"without user or path":        func(c *bucket.Config) { c.Endpoint += "/backups" },
		"no PEM certificate":          func(c *bucket.Config) { c.CA = []byte("x") },
		"prefix":                      func(c *bucket.Config) { c.Prefix = "a/../b" },
		"synchronize the clocks":      func(c *bucket.Config) { c.Endpoint = late.URL },
	} {
		c := d.Config
		change(&c)
		b, err := bucket.New(c)
		if err == nil {
			err = b.Check(t.Context())
		}
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), c.SecretAccessKey) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestObjects(t *testing.T) {
	d, ctx := bundles.New(t), t.Context()
	b := d.Bucket
	for _, key := range []string{"a/b/c", "a/gone", "ab/c"} {
		must(0, b.Put(ctx, key, strings.NewReader("x"), 1))
	}
	must(0, errors.Join(b.Delete(ctx, "a/gone"), b.Delete(ctx, "a/gone")))
	if got := must(b.List(ctx, "a")); strings.Join(got, " ") != "a/b/c" {
		t.Errorf("listed %v", got)
	}
	if _, err := b.Get(ctx, "a/gone"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a deleted object: %v", err)
	}
	d.Config.Bucket = "other"
	if _, err := must(bucket.New(d.Config)).Get(ctx, "a/b/c"); err == nil || errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing bucket: %v", err)
	}
	ended, cancel := context.WithCancel(ctx)
	cancel()
	if _, err := b.List(ended, ""); err == nil {
		t.Error("an interrupted listing looks like an empty bucket")
	}
}

func TestAPresignedURLIsValidForOnlyOneObject(t *testing.T) {
	b, ctx := bundles.New(t).Bucket, t.Context()
	id := must(b.Begin(ctx, "mine.age"))
	upload := must(b.PresignParts(ctx, "mine.age", id, 0, time.Hour))
	put, get := upload.URL+"&"+upload.Parts[0], must(b.PresignGet(ctx, "mine.age", time.Hour))
	if got := send(http.MethodPut, put, "four"); got != http.StatusOK || upload.MD5 {
		t.Fatalf("a part: %d, with MD5: %t", got, upload.MD5)
	}
	if err := b.Complete(ctx, "mine.age", id, 5); !errors.Is(err, bucket.ErrUploadLost) {
		t.Errorf("with a byte missing: %v", err)
	}
	must(0, errors.Join(b.Complete(ctx, "mine.age", id, 4), b.Complete(ctx, "mine.age", id, 4), b.Abort(ctx, "mine.age", id)))
	for name, tc := range map[string]struct{ got, want int }{
		"reading":         {send(http.MethodGet, get, ""), http.StatusOK},
		"a late part":     {send(http.MethodPut, put, "late"), http.StatusNotFound},
		"deleting":        {send(http.MethodDelete, get, ""), http.StatusForbidden},
		"reading another": {send(http.MethodGet, strings.Replace(get, "mine", "other", 1), ""), http.StatusForbidden},
		"writing another": {send(http.MethodPut, strings.Replace(put, "mine", "other", 1), "x"), http.StatusForbidden},
	} {
		if tc.got != tc.want {
			t.Errorf("%s: got %d, want %d", name, tc.got, tc.want)
		}
	}
}

func TestAbandonedUploadsAreAborted(t *testing.T) {
	b, ctx := bundles.New(t).Bucket, t.Context()
	id := must(b.Begin(ctx, "acme/x.age"))
	must(b.Begin(ctx, "acme/not-ours.iso"))
	must(b.Begin(ctx, "globex/x.age"))
	for i, offset := range []time.Duration{-time.Hour, time.Hour, time.Hour} {
		if got, want := must(b.AbortAbandoned(ctx, "acme", time.Now().Add(offset))), []int{0, 1, 0}[i]; got != want {
			t.Errorf("call %d aborted %d, want %d", i, got, want)
		}
	}
	if err := b.Complete(ctx, "acme/x.age", id, 1); !errors.Is(err, bucket.ErrUploadLost) {
		t.Errorf("completing it: %v", err)
	}
}

func TestTheMoversOrderFitsIntoASecretForAnyUploadSize(t *testing.T) {
	d := bundles.New(t)
	for _, size := range []int64{1 << 30, 123 << 30, 5 << 40} {
		u := must(d.Bucket.PresignParts(t.Context(), "x.age", "id", size, time.Hour))
		order := must(mover.Order{Action: mover.Dump, Store: datastores.Store{Name: "home", Recipe: datastores.Volume}, Upload: u}.Marshal())
		if parts := len(must(mover.ParseOrder(order)).Upload.Parts); parts > 10_000 || int64(parts)*u.PartSize < size || len(order) > 600_000 {
			t.Errorf("%d bytes: %d parts of %d, in an order of %d", size, parts, u.PartSize, len(order))
		}
		if strings.Contains(u.URL+u.Parts[0], d.Config.SecretAccessKey) {
			t.Error("the order holds the credential")
		}
	}
}

// A readerFunc is an io.Reader.
type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(b []byte) (int, error) { return f(b) }

func TestCanceledStreamLeavesNothingInTheBucket(t *testing.T) {
	b, content := bundles.New(t).Bucket, make([]byte, 40<<20)
	must(rand.Read(content))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	interrupt := readerFunc(func([]byte) (int, error) {
		if uploads := must(b.Uploads(ctx, "downloads")); len(uploads) != 1 {
			t.Errorf("got the uploads %+v before the interruption, want one", uploads)
		}
		cancel()
		return 0, ctx.Err()
	})
	if err := b.PutStream(ctx, "downloads/x.tar", io.MultiReader(bytes.NewReader(content), interrupt), 0); !errors.Is(err, context.Canceled) {
		t.Errorf("got the error %v, want the cancellation", err)
	}
	if uploads, keys := must(b.Uploads(t.Context(), "")), must(b.List(t.Context(), "")); len(uploads)+len(keys) > 0 {
		t.Errorf("the uploads %+v and the objects %q were left behind", uploads, keys)
	}

	must(0, b.PutStream(t.Context(), "downloads/x.tar", bytes.NewReader(content), 0))
	body := must(b.Get(t.Context(), "downloads/x.tar"))
	if !bytes.Equal(must(io.ReadAll(body)), content) {
		t.Error("the object differs from the stream")
	}
	must(0, body.Close())
}
