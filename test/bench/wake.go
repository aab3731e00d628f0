package main

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
)

// measureWakes measures starting an idle environment with a request. If no node can run, it prints a notice and is skipped.
func (o gateOptions) measureWakes(ctx context.Context, g *figures.Gate) error {
	progress := func(line string) { say("%s", line) }
	if err := local.CanRunNode(ctx, progress); err != nil {
		say("wakes are not measured: %v", err)
		return nil
	}
	p, err := platform.Start(ctx, platform.Options{Name: "wake", Node: local.NodeContainerd, Addresses: true, Progress: progress})
	if err != nil {
		return err
	}
	defer p.Stop() //nolint:errcheck // Anything still running exits with this process.
	s := &sleeper{env: harness.Environment(imagesTenant, "sleeper")}
	if s.admin, err = harness.Client(p.Plane.Config()); err != nil {
		return err
	}
	if s.cluster, err = kubernetes.NewForConfig(p.Plane.Config()); err != nil {
		return err
	}
	if err := s.create(ctx, p.Registry); err != nil {
		return err
	}
	var took [2][]time.Duration
	for round := range o.Wakes {
		say("wake %d of %d", round+1, o.Wakes)
		for i, rouse := range []func(context.Context) error{s.wake, s.start} {
			if err := s.sleep(ctx); err != nil {
				return err
			}
			whole, kubelet, err := s.time(ctx, rouse)
			if err != nil {
				return err
			}
			say("%s, of which the pod took %s", whole.Round(time.Millisecond), kubelet.Round(time.Millisecond))
			took[i] = append(took[i], whole-kubelet)
			if err := s.await(ctx, steading.PowerRunning); err != nil {
				return err
			}
		}
	}
	g.Wake, g.Wakes = new(figures.LatencyOf(0, took[0], took[1])), o.Wakes
	return nil
}

// A sleeper is a web server that soon becomes idle, and that a request starts again.
type sleeper struct {
	realNode
	cluster kubernetes.Interface
	env     *steading.Environment
}

func (s *sleeper) create(ctx context.Context, registry *local.Registry) error {
	if err := s.push(ctx, registry); err != nil {
		return err
	}
	if err := makeTenant(ctx, s.admin, imagesTenant); err != nil {
		return err
	}
	spec := &s.env.Spec
	spec.Version, spec.Size, spec.StopAfterIdle, spec.Expose.Wake = "", steading.MustResources("500m", "128Mi", "2Gi"), "15s", new(true)
	spec.Runtime = &steading.Runtime{Image: s.server, Ports: []steading.Port{{Name: "web", Port: webPort}}, Ready: &steading.ReadyCheck{Port: webPort}}
	if err := s.admin.Create(ctx, s.env); err != nil {
		return err
	}
	return s.await(ctx, steading.PowerRunning)
}

func (s *sleeper) await(ctx context.Context, power steading.Power) error {
	err := wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, 5*time.Minute, true, func(ctx context.Context) (bool, error) {
		err := s.admin.Get(ctx, client.ObjectKeyFromObject(s.env), s.env)
		exposed, _, _ := harness.Condition(s.env, string(steading.ConditionGateReady))
		return harness.Ready(s.env) && s.env.Status.Power == power && s.env.Status.URL != "" && exposed == "True", err
	})
	if err != nil {
		return fmt.Errorf("the environment is not %s: %s: %w", power, harness.Describe(s.env), err)
	}
	return nil
}

// time returns how long rouse takes to start the sleeper, and how much of that time lies between the pod's creation and its readiness. That
// part is the kubelet's work, which is the same for a request and for an explicit start. It is returned separately because it varies by
// more than the overhead that the goal allows.
func (s *sleeper) time(ctx context.Context, rouse func(context.Context) error) (whole, kubelet time.Duration, err error) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	pods, err := s.cluster.CoreV1().Pods(s.env.Status.Namespace).Watch(ctx, metav1.ListOptions{})
	if err != nil {
		return 0, 0, err
	}
	var watching errgroup.Group
	watching.Go(func() error {
		var created time.Time
		_, err := watchtools.UntilWithoutRetry(ctx, pods, func(e watch.Event) (bool, error) {
			if created.IsZero() {
				created = time.Now()
			}
			pod, ok := e.Object.(*corev1.Pod)
			return ok && slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
				return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
			}), nil
		})
		kubelet = time.Since(created)
		return err
	})
	began := time.Now()
	if err := rouse(ctx); err != nil {
		return 0, 0, err
	}
	whole = time.Since(began)
	err = watching.Wait()
	return whole, kubelet, err
}

func (s *sleeper) keepAwake(ctx context.Context, until string) error {
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%s}}}`, names.AnnotationAwakeUntil, until)
	return s.admin.Patch(ctx, s.env, client.RawPatch(types.MergePatchType, patch))
}

func (s *sleeper) sleep(ctx context.Context) error {
	if err := s.keepAwake(ctx, "null"); err != nil {
		return err
	}
	return s.await(ctx, steading.PowerStopped)
}

// start does what kubectl steading start does.
func (s *sleeper) start(ctx context.Context) error {
	if err := s.keepAwake(ctx, time.Now().Add(time.Hour).Format(`"`+time.RFC3339+`"`)); err != nil {
		return err
	}
	return s.await(ctx, steading.PowerRunning)
}

// wake starts the environment by requesting a file from its web server.
func (s *sleeper) wake(ctx context.Context) error {
	address, err := url.Parse(s.env.Status.URL)
	if err != nil {
		return err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodHead, "http://127.0.0.1:"+address.Port()+"/bin/busybox", nil)
	if err != nil {
		return err
	}
	r.Host = address.Host
	res, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
	if err != nil {
		return err
	}
	if err = res.Body.Close(); res.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s answers %s", address, res.Status)
	}
	return err
}
