package update

import (
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	"github.com/google/go-containerregistry/pkg/v1/random"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/oci"
	"github.com/steading-dev/steading/providers/runtime/update/catalog"
	"github.com/steading-dev/steading/providers/runtime/update/decide"
)

// A shelf is a test registry that counts requests, lists two tags per page, and can rate-limit requests.
type shelf struct {
	t               *testing.T
	host            string
	clock           *clocktesting.FakeClock
	catalog         *catalog.Catalog
	requests, lists atomic.Int64
	retryAfter      atomic.Pointer[string]
}

func newShelf(t *testing.T) *shelf {
	s := &shelf{t: t, clock: clocktesting.NewFakeClock(time.Date(2027, 1, 2, 12, 0, 0, 0, time.UTC))}
	inner := registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.requests.Add(1)
		if after := s.retryAfter.Load(); after != nil {
			w.Header().Set("Retry-After", *after)
			w.WriteHeader(http.StatusTooManyRequests)
			return
		}
		if strings.HasSuffix(r.URL.Path, "/tags/list") && !r.URL.Query().Has("last") {
			s.lists.Add(1)
			r.URL.RawQuery = "n=2"
			w.Header().Set("Link", `</v2/shop/tags/list?last=1.4.1&n=100>; rel="next"`)
		}
		inner.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	s.host, s.catalog = strings.TrimPrefix(server.URL, "http://"), catalog.New(s.clock)
	for _, tag := range []string{"1.4.0", "1.4.1", "1.5.0"} {
		s.push(tag)
	}
	return s
}

func (s *shelf) push(tag string) steading.Build {
	s.t.Helper()
	image, err := random.Image(16, 1)
	if err != nil {
		s.t.Fatal(err)
	}
	ref, err := name.ParseReference(s.host+"/shop:"+tag, name.Insecure)
	if err == nil {
		err = remote.Write(ref, image, remote.WithContext(s.t.Context()))
	}
	digest, _ := image.Digest()
	if err != nil {
		s.t.Fatal(err)
	}
	return steading.Build{Version: tag, Digest: digest.String()}
}

func (s *shelf) reader() *catalog.Reader {
	return &catalog.Reader{Catalog: s.catalog, Repository: s.host + "/shop", Client: oci.Client{Insecure: []string{s.host}}}
}

func (s *shelf) offer(r *catalog.Reader, within string) (decide.Offer, error) {
	t := v1alpha1.UpdateTarget{Source: v1alpha1.SourceImage, Repository: r.Repository, Policy: steading.UpdatePolicy{Range: within}}
	return offerOf(s.t.Context(), r, t, steading.Build{Version: "1.4.0"})
}

func (s *shelf) wantNewest(r *catalog.Reader, within string, want steading.Build) {
	s.t.Helper()
	if got, err := s.offer(r, within); err != nil || got.Newest != want {
		s.t.Errorf("the newest in %q is %v, %v; want %v", within, got.Newest, err, want)
	}
}

func TestARepositoryIsQueriedOnceForAllEnvironments(t *testing.T) {
	s := newShelf(t)
	patch := s.push("1.4.2")
	var all sync.WaitGroup
	for range 100 {
		all.Go(func() { s.wantNewest(s.reader(), "1.4.x", patch) })
	}
	all.Wait()
	later := s.push("1.4.3")
	before, r := s.requests.Load(), s.reader()
	s.clock.Step(catalog.Interval - time.Second)
	if s.wantNewest(r, "1.4.x", patch); s.lists.Load() != 1 || s.requests.Load() != before {
		t.Errorf("%d lists, and %d requests within the interval", s.lists.Load(), s.requests.Load()-before)
	}
	s.clock.SetTime(r.Until())
	s.wantNewest(s.reader(), "1.4.x", later)
}

func TestARequestSeesAnImageThatWasJustPushed(t *testing.T) {
	s := newShelf(t)
	first := s.push("1.4.0")
	s.wantNewest(s.reader(), "", first)
	second, r := s.push("1.4.0"), s.reader()
	s.clock.Step(time.Second)
	r.Since = s.clock.Now()
	if s.wantNewest(r, "", second); s.lists.Load() != 0 {
		t.Error("tags were listed without a range")
	}
}

func TestAnswersAreNotSharedAcrossCredentials(t *testing.T) {
	s := newShelf(t)
	patch := s.push("1.4.2")
	credentials, err := oci.ParseCredentials([]byte(`{"auths":{"` + s.host + `":{"username":"acme","password":"secret"}}}`))
	if err != nil {
		t.Fatal(err)
	}
	r := s.reader()
	r.Client.Credentials = credentials
	s.wantNewest(r, "1.4.x", patch)
	if s.wantNewest(s.reader(), "1.4.x", patch); s.lists.Load() != 2 {
		t.Errorf("%d lists for two callers", s.lists.Load())
	}
}

func TestARegistrysRetryAfterIsRespected(t *testing.T) {
	for retryAfter, wait := range map[string]time.Duration{
		"3600": time.Hour, "Sat, 02 Jan 2027 12:05:00 GMT": 5 * time.Minute, "": catalog.Interval, "4000000000": 24 * time.Hour,
	} {
		s := newShelf(t)
		patch, end := s.push("1.4.2"), s.clock.Now().Add(wait)
		s.retryAfter.Store(&retryAfter)
		if _, err := s.offer(s.reader(), "1.4.x"); err == nil || !strings.Contains(err.Error(), "retrying at "+end.Format(time.RFC3339)) {
			t.Errorf("Retry-After %q: %v", retryAfter, err)
		}
		s.retryAfter.Store(nil)
		s.clock.Step(wait - time.Second)
		before, r := s.requests.Load(), s.reader()
		r.Repository, r.Since = s.host+"/other", s.clock.Now()
		if _, err := s.offer(r, "1.4.x"); err == nil || s.requests.Load() != before || !r.Until().Equal(end) {
			t.Errorf("Retry-After %q: %d requests before its end, %v, next at %s", retryAfter, s.requests.Load()-before, err, r.Until())
		}
		s.clock.Step(time.Second)
		s.wantNewest(s.reader(), "1.4.x", patch)
	}
}
