package access

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"filippo.io/age"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	typed "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/podselect"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

const (
	// maxLogLines and maxLogBytes limit the size of a returned log, because the API server stores the log in the AccessRequest's status.
	maxLogLines, maxLogBytes = 2000, 256 << 10
	// maxLogRead limits how much is read of a log with very long lines.
	maxLogRead = 8 << 20
	// logTimeout limits how long a slow node delays the tenant's other requests.
	logTimeout = 5 * time.Second
)

// issueLog returns the end of a log, encrypted to the recipient. The provider reads the log itself, because a token that can find the
// pod could also read its spec, where a component's chart may have put the values of a Secret.
func (r *reconciler) issueLog(ctx context.Context, id v1alpha1.Identity, on string, q v1alpha1.AccessRequestSpec) (*v1alpha1.LogExcerpt, error) {
	to, err := age.ParseX25519Recipient(q.Recipient)
	if err != nil {
		return nil, errNoRecipient
	}
	e, err := r.environment(ctx, id)
	if err != nil {
		return nil, err
	}
	namespace := names.EnvironmentNamespace(id.Tenant, id.Environment)
	core, err := r.deployerClient(ctx, clusterclient.NameOf(id.Tenant, on), namespace)
	if err != nil {
		return nil, err
	}
	// The context is canceled instead of timing out, so that one slow node does not trip the whole cluster's circuit breaker.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer time.AfterFunc(logTimeout, cancel).Stop()
	log, err := logReader{core: core, namespace: namespace, env: e}.read(ctx, *q.Log)
	if ctx.Err() != nil {
		return nil, fmt.Errorf("the cluster did not return the log within %s: try again", logTimeout)
	}
	if err != nil {
		return nil, err
	}
	log.Ciphertext, err = encrypt(string(log.text), to)
	return &log.LogExcerpt, err
}

// deployerClient returns a client that has the deployer's permissions in one environment's namespace.
func (r *reconciler) deployerClient(ctx context.Context, cluster, namespace string) (*typed.CoreV1Client, error) {
	on, err := r.clusterSet.Get(ctx, cluster)
	if err != nil {
		return nil, err
	}
	config, err := on.Deployer(ctx, namespace)
	if err != nil {
		return nil, err
	}
	return typed.NewForConfig(config)
}

// An excerpt is a LogExcerpt together with its unencrypted text.
type excerpt struct {
	v1alpha1.LogExcerpt
	text []byte
}

// A logReader reads the logs of the runtime, services and components that an environment declares, and of no other pod.
type logReader struct {
	core      typed.CoreV1Interface
	namespace string
	env       *steading.Environment
}

func (l logReader) read(ctx context.Context, q v1alpha1.LogRequest) (excerpt, error) {
	selector, err := l.selector(q)
	if err != nil {
		return excerpt{}, err
	}
	if q.RolledBack {
		return l.rolledBack(ctx, q)
	}
	pods, err := l.core.Pods(l.namespace).List(ctx, metav1.ListOptions{LabelSelector: selector})
	if err != nil {
		return excerpt{}, fmt.Errorf("cannot list the environment's pods: %w", err)
	}
	if len(pods.Items) == 0 && q.SinceTime != nil && l.continues(q) { // The caller is following the log while the pod is replaced.
		return excerpt{LogExcerpt: v1alpha1.LogExcerpt{Running: true}}, nil
	}
	if len(pods.Items) == 0 {
		return l.stopped(ctx, q)
	}
	pod := podselect.Best(pods.Items)
	if podselect.IsSimulated(&pod) {
		return excerpt{}, errors.New(`this cluster only simulates pods, so there is no log: run "make down", which erases all environments, volumes and backups, and then "make up NODE=containerd"`)
	}
	return l.fromPod(ctx, &pod, q)
}

func (l logReader) selector(q v1alpha1.LogRequest) (string, error) {
	spec := l.env.Spec
	switch {
	case q.Component != "" && !slices.ContainsFunc(spec.Components, func(c steading.Component) bool { return c.Name == q.Component }):
		return "", fmt.Errorf("the environment has no component %s: specify a component from spec.components", q.Component)
	case q.Component != "":
		return podselect.ComponentSelector(q.Component), nil
	case q.Service != "" && !slices.ContainsFunc(spec.Services, func(s steading.Service) bool { return s.Name == q.Service }):
		return "", fmt.Errorf("the environment has no service %s: specify a service from spec.services", q.Service)
	default:
		return podselect.ServiceSelector(l.env, q.Service), nil
	}
}

func (l logReader) fromPod(ctx context.Context, pod *corev1.Pod, q v1alpha1.LogRequest) (excerpt, error) {
	main := podselect.MainContainer(l.env, pod)
	container := cmp.Or(q.Container, podselect.BlockingContainer(pod, main))
	// If the container was restarted after its command finished or used up its retries, the command's output is in the previous container's
	// log.
	completed := podselect.RestartedAfter(pod, container, termination.Finished) || podselect.RestartedAfter(pod, container, termination.Exhausted)
	options := &corev1.PodLogOptions{
		Container: container, Previous: q.Previous || completed, Timestamps: q.Timestamps,
		SinceSeconds: q.SinceSeconds, SinceTime: q.SinceTime,
		TailLines: new(int64(maxLogLines + 1)), // The extra line shows that the log is longer than the limit.
	}
	if q.TailLines != nil {
		options.TailLines = new(min(*q.TailLines, *options.TailLines))
	}
	stream, err := l.core.Pods(l.namespace).GetLogs(pod.Name, options).Stream(ctx)
	if kerrors.IsBadRequest(err) && q.SinceTime != nil && l.continues(q) { // The new pod's container has not started.
		return excerpt{LogExcerpt: v1alpha1.LogExcerpt{Running: true}}, nil
	}
	if err != nil {
		return excerpt{}, fmt.Errorf("cannot read the log of container %s: %w", container, err)
	}
	defer stream.Close() //nolint:errcheck // The stream is only read, so a failed Close loses no data.
	text, err := io.ReadAll(io.LimitReader(stream, maxLogRead))
	if err != nil {
		return excerpt{}, fmt.Errorf("cannot read the log of container %s: %w", container, err)
	}
	if len(text) == maxLogRead {
		return excerpt{}, fmt.Errorf("the requested log lines exceed %d MiB: request fewer lines with --tail", maxLogRead>>20)
	}
	log := endOf(text)
	log.Running = l.continues(q) || !options.Previous && podselect.Status(pod, container).State.Running != nil
	if q.Container == "" && container != main {
		log.InitContainer = container
	}
	return log, nil
}

// continues reports whether the request is for a service that is running or will be restarted, regardless of the state of its current
// container.
func (l logReader) continues(q v1alpha1.LogRequest) bool {
	i := slices.IndexFunc(l.env.Spec.Services, func(s steading.Service) bool { return s.Name == q.Service })
	if i < 0 || l.env.Spec.Services[i].Once || q.Container != "" || q.Previous {
		return false
	}
	return slices.ContainsFunc(l.env.Status.Services, func(s steading.ServiceStatus) bool {
		return s.Name == q.Service && s.State != steading.ServiceStopped && s.State != steading.ServiceCompleted
	})
}

// rolledBack reads the log that the Release's controller stored before its last rollback.
func (l logReader) rolledBack(ctx context.Context, q v1alpha1.LogRequest) (excerpt, error) {
	tenant, _ := names.TenantOf(l.env.Namespace)
	release := names.Release(tenant)
	if q.Component != "" {
		release = names.ComponentRelease(tenant, q.Component)
	}
	kept, err := l.core.ConfigMaps(l.namespace).Get(ctx, names.FailedLog(release), metav1.GetOptions{})
	if kerrors.IsNotFound(err) {
		return excerpt{}, errors.New("there is no log of a version that was rolled back: see the environment's status message")
	}
	if err != nil {
		return excerpt{}, fmt.Errorf("cannot read the log of the version that was rolled back: %w", err)
	}
	text := kept.BinaryData[names.FailedLogKey]
	if q.TailLines != nil {
		text = lastLines(text, int(min(*q.TailLines, maxLogLines+1)))
	}
	return endOf(text), nil
}

// endOf returns the end of a log, truncated to maxLogLines and maxLogBytes. The result begins with a whole line, unless the last line alone
// is too long.
func endOf(text []byte) excerpt {
	end := lastLines(text, maxLogLines)
	if len(end) > maxLogBytes {
		end = end[len(end)-maxLogBytes:]
		if _, rest, _ := bytes.Cut(end, []byte("\n")); len(rest) > 0 {
			end = rest
		}
	}
	return excerpt{LogExcerpt: v1alpha1.LogExcerpt{Truncated: len(end) < len(text)}, text: end}
}

func lastLines(text []byte, n int) []byte {
	start := len(text)
	for ; n > 0 && start > 0; n-- {
		start = bytes.LastIndexByte(text[:start-1], '\n') + 1
	}
	return text[start:]
}
