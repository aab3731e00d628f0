package install

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/agent/service"
	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/podport"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

const (
	relayName = "steading-bucket-test"
	relayPort = 9000
	// relayStart limits the wait for a relay's pod. The pod exits after relayLifetime, in case this command is killed.
	relayStart, relayLifetime = 2 * time.Minute, 15 * time.Minute
)

// relays runs temporary pods that forward connections to S3 servers. The requests are signed on this computer, so a pod gets no credential.
type relays struct {
	*Install
	plan *plan
	// started holds the pods by the address of their server.
	started map[string]client.Ref
	// failure is the reason why no pod can be started.
	failure error
}

// to returns a dialer that connects to a destination's server from the cluster.
func (r *relays) to(ctx context.Context, d backupv1.Destination) (bundles.Dialer, error) {
	u, err := url.Parse(d.Endpoint)
	if err != nil {
		return nil, err
	}
	host := u.Hostname()
	if d.VirtualHosted {
		host = d.Bucket + "." + host
	}
	address := net.JoinHostPort(host, cmp.Or(u.Port(), map[string]string{"http": "80", "https": "443"}[u.Scheme]))
	if _, running := r.started[address]; !running && r.failure == nil {
		r.failure = r.start(ctx, address)
	}
	if r.failure != nil {
		return nil, fmt.Errorf("cannot try the bucket from a pod: %w", r.failure)
	}
	pod := r.started[address]
	return func(context.Context, string, string) (net.Conn, error) {
		if r.Checks.DialPod != nil {
			return r.Checks.DialPod(pod.Namespace, pod.Name, relayPort)
		}
		return podport.Connect(r.plan.at.config, pod.Namespace, pod.Name, relayPort)
	}, nil
}

func (r *relays) start(ctx context.Context, address string) error {
	terminal.Sayf(r.Err, "This computer cannot use the S3 server %s, so a temporary pod tries it from the cluster.", address)
	if err := confirm(ctx, r.Streams, r.Yes || len(r.started) > 0); err != nil {
		return err
	}
	image, err := r.agentImage(ctx)
	if err != nil {
		return err
	}
	ref := pods.Named(metav1.NamespaceDefault, relayName+"-"+strings.ToLower(rand.Text()[:5]))
	if r.plan.at.hasPlatform() { // Use the namespace of provider-backup, to which the same network policies apply.
		ref.Namespace = names.CrossplaneNamespace
	}
	if err := r.removeFinished(ctx, ref.Namespace); err != nil {
		return err
	}
	if err := r.Caller.Create(ctx, ref, relayPod(ref.Name, image, address)); err != nil {
		return err
	}
	r.started[address] = ref
	wait := progress{out: r.Err, began: time.Now(), timeout: relayStart}
	return wait.await(ctx, "the pod "+ref.Name, func(ctx context.Context) error {
		pod, err := client.Get[corev1.Pod](ctx, r.Caller, ref)
		switch {
		case err != nil:
			return err
		case pod.Status.Phase == corev1.PodFailed:
			return finalError{errors.New("the pod has failed")}
		case pod.Status.Phase != corev1.PodRunning:
			return errors.New(cmp.Or(stuck(*pod), "the pod is starting"))
		}
		return nil
	})
}

// agentImage returns the image of the agent in the planned release.
func (r *relays) agentImage(ctx context.Context) (string, error) {
	ours := r.plan.steading()
	manifests, err := r.Helm.Render(ctx, *ours, r.plan.at.kubernetes)
	if err != nil {
		return "", err
	}
	all, err := renderedRelease{namespace: ours.Last.Namespace, manifests: manifests}.artifacts()
	if i := slices.IndexFunc(all, func(a artifact) bool { return a.agent }); i >= 0 {
		return all[i].ref, nil
	}
	return "", cmp.Or(err, errors.New("the chart does not name the agent's image"))
}

// removeFinished deletes the pods that a killed run has left.
func (r *relays) removeFinished(ctx context.Context, namespace string) error {
	left, err := list[object](ctx, r.Caller, selected(pods.Named(namespace, ""), "app.kubernetes.io/name="+relayName, "status.phase=Failed"))
	for _, ref := range refsOf(pods, left) {
		err = errors.Join(err, r.Caller.Delete(ctx, ref))
	}
	return err
}

// stop deletes the pods.
func (r *relays) stop(ctx context.Context) {
	for _, ref := range r.started {
		if err := r.Caller.Discard(ctx, ref); err != nil {
			terminal.Sayf(r.Err, "Warning: cannot delete the pod %s/%s: %v", ref.Namespace, ref.Name, err)
		}
	}
}

func relayPod(name, image, address string) *corev1.Pod {
	amounts := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: resource.MustParse("64Mi")}
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"app.kubernetes.io/name": relayName, labelPartOf: partOf}},
		Spec: corev1.PodSpec{
			Containers: []corev1.Container{{
				Name: "relay", Image: image, Args: []string{service.ForwardCommand, strconv.Itoa(relayPort), address},
				Resources: corev1.ResourceRequirements{Limits: amounts}, SecurityContext: restrictedContainer(),
			}},
			RestartPolicy: corev1.RestartPolicyNever, AutomountServiceAccountToken: new(false), SecurityContext: restrictedPod(),
			NodeSelector:          linuxSelector(),
			ActiveDeadlineSeconds: new(int64(relayLifetime.Seconds())), TerminationGracePeriodSeconds: new(int64(1)),
		},
	}
}
