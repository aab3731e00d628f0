package client

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client/logstream"
	"github.com/steading-dev/steading/internal/podselect"
)

// readPodLog writes the log of one container, for a caller who has access to the environment's namespace.
func readPodLog(ctx context.Context, t *Target, o LogOptions, out io.Writer) error {
	if o.Hook {
		return t.readStoredLog(ctx, names.HookLog, "a failed hook", o, out)
	}
	if o.RolledBack {
		release := names.Release(t.Tenant)
		if t.Component != "" {
			release = names.ComponentRelease(t.Tenant, t.Component)
		}
		return t.readStoredLog(ctx, names.FailedLog(release), "a version that was rolled back", o, out)
	}
	p, via, err := t.SelectedPod(ctx)
	if errors.As(err, new(MissingError)) {
		return t.readStoppedLog(ctx, err, o, out)
	}
	if err != nil {
		return err
	}
	container := t.ContainerIn(&p)
	if first := podselect.BlockingContainer(&p, container); t.Container == "" && first != container {
		t.Sayf("Container %s has not started. Showing the log of init container %s.", container, first)
		container = first
	}
	o.Previous = o.Previous || IsIdle(&p, container) // An idle container's output is in the previous log.
	if o.Follow && o.Reconnect && !o.Previous {
		return t.followPodLog(ctx, &p, container, o, out)
	}
	log, err := via.OpenPodLog(ctx, &p, container, o.query())
	if err != nil {
		return err
	}
	_, err = io.Copy(out, log)
	return errors.Join(err, log.Close())
}

// followPodLog streams a container's log until it ends. After a lost connection, it resumes at the first missed line.
func (t *Target) followPodLog(ctx context.Context, p *corev1.Pod, container string, o LogOptions, out io.Writer) error {
	lines := &logstream.Resumer{To: &logstream.LineWriter{Mu: &sync.Mutex{}, To: out, Verbatim: true}, Limits: o.Limits(), KeepTimes: o.Timestamps}
	connection := Reconnection{Target: t}
	stream := func() error {
		via, err := t.Login(ctx)
		if err != nil {
			return err
		}
		query := url.Values{"follow": {"true"}}
		for key, value := range lines.Resume() {
			query.Set(key, value)
		}
		log, err := via.OpenPodLog(ctx, p, container, query)
		if err != nil {
			return err
		}
		defer connection.Connected()
		_, err = io.Copy(lines, log)
		return errors.Join(err, log.Close())
	}
	for {
		err := stream()
		unwritable := errors.As(err, new(*fs.PathError))
		if err == nil || unwritable || kerrors.IsNotFound(err) || kerrors.IsForbidden(err) || !connection.ShouldRetry(ctx) || !Sleep(ctx, time.Second) {
			return err
		}
	}
}

// readStoredLog writes a log that the platform has stored in a ConfigMap, because its pod is gone.
func (t *Target) readStoredLog(ctx context.Context, configMap, of string, o LogOptions, out io.Writer) error {
	stored, err := t.configMap(ctx, configMap)
	if kerrors.IsNotFound(err) {
		return fmt.Errorf("environment %s has no log of %s: run kubectl steading why %s", t.Env.Name, of, t.Name())
	}
	if err != nil {
		return err
	}
	lines := slices.Collect(bytes.Lines(stored.BinaryData[names.FailedLogKey]))
	if o.TailLines != nil {
		lines = lines[max(0, int64(len(lines))-*o.TailLines):]
	}
	_, err = out.Write(bytes.Join(lines, nil))
	return err
}

// configMap reads a ConfigMap of the environment's namespace.
func (t *Target) configMap(ctx context.Context, name string) (*corev1.ConfigMap, error) {
	c, err := t.Login(ctx)
	if err != nil {
		return nil, err
	}
	return Get[corev1.ConfigMap](ctx, c, Ref{Resource: corev1.SchemeGroupVersion.WithResource("configmaps"), Namespace: t.Namespace(), Name: name})
}
