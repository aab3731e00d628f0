package instance

import (
	"bufio"
	"context"
	"io"
	"regexp"
	"strconv"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/providers/internal/framework"
)

// The delay before a log is opened again doubles from firstReopen up to lastReopen.
const (
	firstReopen = time.Second
	lastReopen  = time.Minute
)

// taskLine matches the line that Gitea's runner logs when it has received a task, before it runs any step.
var taskLine = regexp.MustCompile(`\btask (\d{1,18}) repo is `)

// An openLogFunc opens the log of a pod's container from its beginning, and follows it.
type openLogFunc func(ctx context.Context, pod client.ObjectKey, container string) (io.ReadCloser, error)

func followLog(pods corev1client.PodsGetter) openLogFunc {
	return func(ctx context.Context, pod client.ObjectKey, container string) (io.ReadCloser, error) {
		return pods.Pods(pod.Namespace).GetLogs(pod.Name, &corev1.PodLogOptions{Container: container, Follow: true}).Stream(ctx)
	}
}

// taskLogs finds the IDs of runners' tasks in the logs of their pods. Gitea's API does not reveal a job's task, and a pod's log is deleted
// with the pod, so each log is followed while its runner waits for a job. Nothing after the task's line is used.
type taskLogs struct {
	open    openLogFunc
	clock   clock.Clock
	log     logging.Logger
	trigger framework.Trigger

	mu sync.Mutex
	// followed is indexed by the name of the RunnerInstance.
	followed map[string]*followedLog
}

type followedLog struct {
	stop context.CancelFunc
	// task is zero until it is found.
	task int64
}

func newTaskLogs(open openLogFunc, c clock.Clock, log logging.Logger) *taskLogs {
	return &taskLogs{open: open, clock: c, log: log, followed: map[string]*followedLog{}}
}

// follow starts following a runner's log, unless it has done so already. It enqueues the RunnerInstance when the task is found.
func (l *taskLogs) follow(ctx context.Context, instance string, pod client.ObjectKey, container string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.followed[instance] != nil {
		return
	}
	ctx, stop := context.WithCancel(context.WithoutCancel(ctx))
	f := &followedLog{stop: stop}
	l.followed[instance] = f
	go func() {
		defer stop()
		task := l.await(ctx, pod, container)
		l.mu.Lock()
		f.task = task
		l.mu.Unlock()
		if task != 0 {
			l.trigger.Enqueue(instance)
		}
	}()
}

// await returns the task in a log, or zero when ctx is done. It reopens the log, because the kubelet and proxies close idle streams.
func (l *taskLogs) await(ctx context.Context, pod client.ObjectKey, container string) int64 {
	for delay := firstReopen; ; delay = min(2*delay, lastReopen) {
		opened := l.clock.Now()
		task, err := l.scan(ctx, pod, container)
		if task != 0 || ctx.Err() != nil {
			return task
		}
		if err != nil {
			l.log.Info("Cannot read a runner's log, which is needed to report an interrupted job", "pod", pod.String(), "error", framework.Clean(err))
		}
		if l.clock.Since(opened) >= delay {
			delay = firstReopen
		}
		select {
		case <-ctx.Done():
			return 0
		case <-l.clock.After(delay):
		}
	}
}

// scan reads a log up to the task's line. It returns zero if the log ends before that line.
func (l *taskLogs) scan(ctx context.Context, pod client.ObjectKey, container string) (int64, error) {
	log, err := l.open(ctx, pod, container)
	if err != nil {
		return 0, err
	}
	defer log.Close() //nolint:errcheck // The log is only read.
	lines := bufio.NewScanner(log)
	for lines.Scan() {
		if m := taskLine.FindStringSubmatch(lines.Text()); m != nil {
			return strconv.ParseInt(m[1], 10, 64)
		}
	}
	return 0, lines.Err()
}

// task returns the task that was found in a runner's log, or zero.
func (l *taskLogs) task(instance string) int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	if f := l.followed[instance]; f != nil {
		return f.task
	}
	return 0
}

// forget stops following a runner's log.
func (l *taskLogs) forget(instance string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if f := l.followed[instance]; f != nil {
		f.stop()
		delete(l.followed, instance)
	}
}
