package install

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// setup is the name of the chart's hook, which installs the packages.
const setup = "steading-setup"

// longSilence is when a user begins to wonder whether the command hangs.
const longSilence = 30 * time.Second

// follow shows what happens in a namespace while Helm waits in silence: the log of the chart's hook, and pods that cannot start.
func (o *Install) follow(ctx context.Context, namespace string) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	// The hook of an earlier run may still be there. It has news only if it goes on, as after a run that was killed.
	earlier, _ := list[corev1.Pod](ctx, o.Caller, named(pods, namespace, ""))
	shown := map[string]bool{}
	for _, pod := range earlier {
		shown[pod.Name] = isSetup(pod) && (pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed)
	}
	var following sync.WaitGroup
	following.Go(func() {
		for said := time.Now(); ; {
			select {
			case <-ctx.Done():
				return
			case <-time.After(2 * time.Second):
			}
			news := o.news(ctx, namespace, shown)
			if len(news) == 0 && time.Since(said) >= longSilence {
				news = []string{"waiting for Helm"}
			}
			for _, line := range news {
				said = time.Now()
				o.progress.sayf("    %s", line)
			}
		}
	})
	return func() {
		cancel()
		following.Wait()
	}
}

// news returns the lines that are not shown yet, and marks them. A pod whose name is marked has none.
func (o *Install) news(ctx context.Context, namespace string, shown map[string]bool) (lines []string) {
	all, _ := list[corev1.Pod](ctx, o.Caller, named(pods, namespace, "")) // Helm reports a cluster that does not answer.
	for _, pod := range all {
		if shown[pod.Name] {
			continue
		}
		for _, line := range o.newsOf(ctx, pod) {
			if !shown[line] {
				shown[line] = true
				lines = append(lines, line)
			}
		}
	}
	return lines
}

// logTime begins each line of the hook's log.
var logTime = regexp.MustCompile(`(?m)^[0-9/]{10} [0-9:]{8} `)

func isSetup(pod corev1.Pod) bool { return pod.Labels["app.kubernetes.io/name"] == setup }

func (o *Install) newsOf(ctx context.Context, pod corev1.Pod) []string {
	if why := stuck(pod); why != "" {
		return []string{fmt.Sprintf("pod %s waits: %s", pod.Name, why)}
	}
	client, err := o.Caller.REST()
	if err != nil || !isSetup(pod) {
		return nil
	}
	log, err := client.Get().AbsPath(named(pods, pod.Namespace, pod.Name).Path(), "log").DoRaw(ctx)
	if err != nil {
		return nil
	}
	return strings.FieldsFunc(logTime.ReplaceAllString(string(log), ""), func(r rune) bool { return r == '\n' })
}

// stuck says why a pod does not start by itself, or is empty.
func stuck(pod corev1.Pod) string {
	for _, c := range pod.Status.Conditions {
		if c.Reason == corev1.PodReasonUnschedulable {
			return c.Message
		}
	}
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if w := c.State.Waiting; w != nil && w.Message != "" {
			return w.Message
		}
	}
	return ""
}
