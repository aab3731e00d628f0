package kubevirt

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/steading-dev/steading/test/fakes/forgejo/onejob"
)

const (
	// defaultGrace is how long KubeVirt waits for a guest to power off, in seconds, unless the instance specifies it.
	defaultGrace = int64(180)
	// callTimeout is the real runner's timeout for one call.
	callTimeout = time.Minute
)

// An ending is the way in which a guest terminated.
type ending int

const (
	// poweredOff means that the guest powered off by itself.
	poweredOff ending = iota
	// crashed means that the guest crashed.
	crashed
	// destroyed means that KubeVirt destroyed the guest.
	destroyed
)

// A guest simulates the operating system of an instance: a runner image that runs one job and powers off.
type guest struct {
	name string
	// asked is closed when the guest is requested to power off. done is closed when the guest has terminated.
	asked, done chan struct{}
	ask         sync.Once
	kill        context.CancelFunc
	// ending is valid once done is closed.
	ending ending
}

// guest returns the guest of an instance, or nil if none was started.
func (k *KubeVirt) guest(vmi *kubevirtv1.VirtualMachineInstance) *guest {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.guests[vmi.UID]
}

// forget removes the guest of a finished instance.
func (k *KubeVirt) forget(vmi *kubevirtv1.VirtualMachineInstance) {
	k.mu.Lock()
	defer k.mu.Unlock()
	delete(k.guests, vmi.UID)
}

// start starts an instance's guest with a disc in its drive, unless it is already running.
func (k *KubeVirt) start(vmi *kubevirtv1.VirtualMachineInstance, disc map[string]string) {
	fault := k.faultOf(vmi)
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.guests[vmi.UID] != nil {
		return
	}
	ctx, kill := context.WithCancel(context.Background())
	g := &guest{name: vmi.Name, asked: make(chan struct{}), done: make(chan struct{}), kill: kill}
	k.guests[vmi.UID] = g
	k.boots[vmi.Name]++
	instance := &kubevirtv1.VirtualMachineInstance{}
	instance.Namespace, instance.Name = vmi.Namespace, vmi.Name
	go func() {
		defer kill()
		g.ending = k.live(ctx, g, disc, fault)
		close(g.done)
		k.ended <- event.GenericEvent{Object: instance}
	}()
}

// live runs the guest until it terminates.
func (k *KubeVirt) live(ctx context.Context, g *guest, disc map[string]string, fault FaultKind) ending {
	switch fault { //nolint:exhaustive // The other faults are handled elsewhere.
	case FaultPowersOff:
		return poweredOff
	case FaultSilent:
		return g.idle(ctx)
	}
	ctx, panics := context.WithCancelCause(ctx)
	defer panics(nil)
	o := runnerOf(disc)
	o.FetchInterval, o.ReportInterval, o.Stop = k.options.FetchInterval, k.options.ReportInterval, g.asked
	o.Client = &http.Client{Transport: k.transport, Timeout: callTimeout}
	if fault == FaultPanics {
		o.Client.Transport = mortal{k.transport, func() { panics(errPanic) }}
	}
	// Ignore the error: the guest powers off regardless of the job's result.
	_ = onejob.Run(ctx, o)
	switch {
	case errors.Is(context.Cause(ctx), errPanic):
		return crashed
	case ctx.Err() != nil:
		return destroyed
	case fault == FaultStaysOn:
		return g.idle(ctx)
	default:
		return poweredOff
	}
}

// idle blocks until the guest is requested to power off, or is destroyed.
func (g *guest) idle(ctx context.Context) ending {
	select {
	case <-g.asked:
		return poweredOff
	case <-ctx.Done():
		return destroyed
	}
}

// leave stops the guest because its instance is being deleted. Without a grace period the guest is destroyed immediately. Otherwise it is
// first requested to power off.
func (g *guest) leave(grace time.Duration) {
	if grace == 0 {
		g.kill()
		return
	}
	g.ask.Do(func() {
		close(g.asked)
		time.AfterFunc(grace, g.kill)
	})
}

// over reports whether the guest has terminated.
func (g *guest) over() bool {
	select {
	case <-g.done:
		return true
	default:
		return false
	}
}

// runnerOf returns the runner options from the files on a disc, following the contract for guest images. With an empty disc the runner has
// no settings, and fails.
func runnerOf(disc map[string]string) onejob.Options {
	o := onejob.Options{URL: disc["url"], UUID: disc["uuid"], Token: disc["token"], Handle: disc["handle"], Wait: true}
	if disc["label"] != "" {
		o.Labels = strings.Split(disc["label"], "\n")
	}
	return o
}

// errPanic is the error of a simulated kernel panic in a guest.
var errPanic = errors.New("kernel panic")

// A mortal is a transport to Forgejo that makes the guest panic after its runner's first report on a task.
type mortal struct {
	http.RoundTripper
	panics func()
}

// RoundTrip sends the request. After a report, the guest panics.
func (m mortal) RoundTrip(r *http.Request) (*http.Response, error) {
	res, err := m.RoundTripper.RoundTrip(r)
	if err == nil && strings.HasSuffix(r.URL.Path, "/UpdateTask") {
		m.panics()
	}
	return res, err
}
