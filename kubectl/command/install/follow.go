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

	"github.com/steading-dev/steading/internal/client"
)

// setup is the name of the Helm hook in Steading's chart that installs the Crossplane packages.
const setup = "steading-setup"

// longSilence is the time without output after which the idle message is printed, so that the command does not appear to hang.
const longSilence = 30 * time.Second

// slowVolume is how long a PersistentVolumeClaim may wait for its provisioner before the delay is reported.
const slowVolume = 30 * time.Second

// A follower prints what happens during a wait: the log of the chart's hook, pods that cannot start, and volumes that are not provisioned.
type follower struct {
	Caller *client.Client
	*progress
	// idle is an optional message that is printed after longSilence without output.
	idle string
}

// follow prints progress and problems in the given namespaces until stop is called.
func (f follower) follow(ctx context.Context, namespaces ...string) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	// The hook pod of an earlier run may still exist. Show its log only if it has not finished, for example because that run was killed.
	shown := map[string]bool{}
	for _, namespace := range namespaces {
		earlier, _ := list[corev1.Pod](ctx, f.Caller, pods.Named(namespace, ""))
		for _, pod := range earlier {
			shown[pod.Name] = isSetup(pod) && (pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed)
		}
	}
	var following sync.WaitGroup
	following.Go(func() {
		for said := time.Now(); client.Sleep(ctx, 2*time.Second); {
			news := f.newLines(ctx, namespaces, shown)
			if len(news) == 0 && f.idle != "" && time.Since(said) >= longSilence {
				news = []string{f.idle}
			}
			for _, line := range news {
				said = time.Now()
				f.sayf("    %s", line)
			}
		}
	})
	return func() {
		cancel()
		following.Wait()
	}
}

// newLines returns the lines that have not been printed yet, and adds them to the given set. It skips pods whose names are in that set.
func (f follower) newLines(ctx context.Context, namespaces []string, shown map[string]bool) (lines []string) {
	var all []string
	for _, namespace := range namespaces {
		found, _ := list[corev1.Pod](ctx, f.Caller, pods.Named(namespace, "")) // Ignore the error: the caller's wait reports an unreachable cluster.
		for _, pod := range found {
			if !shown[pod.Name] {
				all = append(all, f.podLines(ctx, pod)...)
			}
		}
		if slices.ContainsFunc(found, func(pod corev1.Pod) bool { return pod.Status.Phase == corev1.PodPending }) {
			all = append(all, f.pendingVolumes(ctx, namespace)...)
		}
	}
	for _, line := range all {
		if !shown[line] {
			shown[line] = true
			lines = append(lines, line)
		}
	}
	return lines
}

// pendingVolumes returns a line for each PersistentVolumeClaim whose provisioner fails or does not respond. The cause is available only in
// events.
func (f follower) pendingVolumes(ctx context.Context, namespace string) (lines []string) {
	claims, _ := list[corev1.PersistentVolumeClaim](ctx, f.Caller, volumeClaims.Named(namespace, ""))
	for _, claim := range claims {
		if claim.Status.Phase != corev1.ClaimPending {
			continue
		}
		events, _ := list[corev1.Event](ctx, f.Caller, selected(client.NewRef("", "v1", "events").Named(namespace, ""), "", "involvedObject.uid="+string(claim.UID)))
		for _, e := range events {
			unanswered := slices.Contains([]string{"ExternalProvisioning", "FailedBinding"}, e.Reason) && time.Since(claim.CreationTimestamp.Time) >= slowVolume
			if unanswered || e.Type == corev1.EventTypeWarning {
				lines = append(lines, fmt.Sprintf("volume %s is not provisioned: %s. Check the driver of its StorageClass", claim.Name, strings.TrimSuffix(e.Message, ".")))
			}
		}
	}
	return lines
}

// logTime matches the timestamp at the start of each line of the hook's log.
var logTime = regexp.MustCompile(`(?m)^[0-9/]{10} [0-9:]{8} `)

func isSetup(pod corev1.Pod) bool { return pod.Labels["app.kubernetes.io/name"] == setup }

func (f follower) podLines(ctx context.Context, pod corev1.Pod) []string {
	if why := stuck(pod); why != "" && !f.isOutdated(ctx, pod.Namespace, why) {
		return []string{fmt.Sprintf("pod %s cannot start: %s", pod.Name, why)}
	}
	api, err := f.Caller.REST()
	if err != nil || !isSetup(pod) {
		return nil
	}
	log, err := api.Get().AbsPath(pods.Named(pod.Namespace, pod.Name).Path(), "log").DoRaw(ctx)
	if err != nil {
		return nil
	}
	return strings.FieldsFunc(logTime.ReplaceAllString(string(log), ""), func(r rune) bool { return r == '\n' })
}

// missingSecret matches the kubelet's message about a container whose Secret does not exist.
var missingSecret = regexp.MustCompile(`^secret "([^"]+)" not found$`)

// isOutdated reports whether a pod waits for a Secret that exists by now. The kubelet keeps that message until its next attempt.
func (f follower) isOutdated(ctx context.Context, namespace, why string) bool {
	match := missingSecret.FindStringSubmatch(why)
	if match == nil {
		return false
	}
	_, err := client.Get[object](ctx, f.Caller, secrets.Named(namespace, match[1]))
	return err == nil
}

// stuck returns the reason why a pod cannot start, or "".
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
