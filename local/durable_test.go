package local

import (
	"bytes"
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/random"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/validate"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/local/internal/subnet"
)

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func TestADurablePlaneResumesUnlessItsStateIsDamaged(t *testing.T) {
	o := Options{Dir: t.TempDir(), APIOnly: true, Durable: true}
	first := startPlane(t, o)
	kept := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "kept"}}
	noError(t, first.Client().Create(t.Context(), kept), first.Stop())

	o.Resume = true
	second := startPlane(t, o)
	earlier, err := client.New(first.Config(), client.Options{})
	noError(t, err)
	if err := earlier.Get(t.Context(), client.ObjectKeyFromObject(kept), kept); err != nil {
		t.Errorf("with the URL and the credential of the first start: %v", err)
	}
	noError(t, second.Stop())

	logs, err := filepath.Glob(filepath.Join(o.Dir, etcdFolder, "member", "wal", "*.wal"))
	noError(t, err, os.WriteFile(logs[0], bytes.Repeat([]byte{0x10, 0, 0, 0, 0, 0, 0, 0}, 1024), 0o600))
	for _, removed := range []string{"", etcdFolder, authorityFolder} {
		if removed != "" {
			noError(t, os.RemoveAll(filepath.Join(o.Dir, removed)))
		}
		if _, err := Start(t.Context(), o); !errors.Is(err, ErrDamaged) {
			t.Errorf("with a corrupt log, and without %q: got %v, want ErrDamaged", removed, err)
		}
	}
}

func TestADurableRegistryKeepsItsPortAndImages(t *testing.T) {
	dir := t.TempDir()
	var pushed []name.Reference
	for round := range 3 {
		r, err := StartDurableRegistry(t.Context(), dir)
		noError(t, err)
		for _, ref := range pushed {
			image, err := remote.Image(ref, remote.WithPlatform(v1.Platform{Architecture: "amd64"}))
			noError(t, err)
			noError(t, validate.Image(image))
		}
		image, err := random.Image(100, 1)
		noError(t, err)
		ref, err := name.NewTag(r.Host() + "/app:" + strconv.Itoa(round))
		noError(t, err)
		noError(t, PushIndex(t.Context(), ref, image), r.Stop())
		index, err := os.OpenFile(filepath.Join(dir, journalFile), os.O_APPEND|os.O_WRONLY, 0)
		noError(t, err)
		_, err = index.WriteString("\n{\"method\":\"PU") // A power failure has truncated this change.
		noError(t, err, index.Close())
		pushed = append(pushed, ref)
	}
}

func TestAKeptPortThatIsInUseIsNotReplaced(t *testing.T) {
	dir := t.TempDir()
	p, err := newPorts()
	noError(t, err)
	defer p.release()
	port, err := p.keep(t.Context(), dir, "web")
	noError(t, err)
	l, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", loopback(port))
	noError(t, err)
	defer l.Close() //nolint:errcheck // The listener has served nothing.
	p.release()
	ctx, cancel := context.WithCancel(t.Context())
	cancel() // Do not wait for the port.
	if _, err := p.keep(ctx, dir, "web"); err == nil || !strings.Contains(err.Error(), strconv.Itoa(port)+" is in use") {
		t.Errorf("got %v, want an error that names the port", err)
	}
}

func TestAStoppedPlaneKeepsItsPortUntilItIsRemoved(t *testing.T) {
	dir := t.TempDir()
	p, err := newPorts()
	noError(t, err)
	defer p.release()
	kept, err := p.keep(t.Context(), dir, "web")
	noError(t, err)
	p.release()

	p.candidate = func() int { return kept }
	if port, err := p.reserve(); err == nil {
		t.Fatalf("another component got the kept port %d", port)
	}
	if port, err := p.keep(t.Context(), dir, "web"); port != kept || err != nil {
		t.Fatalf("the resumed plane got port %d (%v), want %d", port, err, kept)
	}
	p.release()
	noError(t, os.RemoveAll(dir))
	if _, err := p.reserve(); err != nil {
		t.Errorf("the port of a removed plane is still kept: %v", err)
	}
}

func TestAStoppedNodeKeepsItsSubnetUntilItIsRemoved(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	next := func() int {
		s, err := subnet.Choose(nil, nil)
		noError(t, err)
		defer s.Release()
		return s.Number()
	}
	s, err := subnet.Choose(nil, nil)
	noError(t, err)
	file := filepath.Join(t.TempDir(), subnetFile)
	noError(t, os.WriteFile(file, []byte(strconv.Itoa(s.Number())), 0o600), s.Keep(file))
	s.Release()
	if next() == s.Number() {
		t.Error("another node got the kept subnet")
	}
	noError(t, os.Remove(file))
	if next() != s.Number() {
		t.Error("the subnet of a removed node is still kept")
	}
}

func TestImagesAreDiscardedOnlyIfAPullPrecededTheStop(t *testing.T) {
	for age, discarded := range map[time.Duration]bool{time.Minute: true, time.Hour: false} {
		p := &Plane{dir: t.TempDir(), warn: func(string) {}}
		ingest := p.nodeFile("containerd/root/io.containerd.content.v1.content/ingest")
		noError(t, os.MkdirAll(ingest, 0o700), os.Chtimes(ingest, time.Time{}, time.Now().Add(-age)), writePrivate(p.file("etcd/member/snap/db"), nil))
		noError(t, p.discardRecentImages())
		if exists(ingest) == discarded {
			t.Errorf("with a pull %s before the stop: want discarded to be %t", age, discarded)
		}
	}
}
