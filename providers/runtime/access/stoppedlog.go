package access

import (
	"context"
	"errors"
	"fmt"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/stoppedlog"
)

var errNoPod = errors.New("there is no pod to read a log from, and no log was kept from before a stop: see the environment's status message")

// stopped reads the log that the Release's controller saved when it stopped a container.
func (l logReader) stopped(ctx context.Context, q v1alpha1.LogRequest) (excerpt, error) {
	if q.Previous {
		return excerpt{}, errors.New("there is no pod to read a previous log from: without --previous, you get any log that was kept from before a stop")
	}
	if q.Component != "" || q.Container != "" {
		return excerpt{}, errNoPod
	}
	stored, err := l.core.ConfigMaps(l.namespace).Get(ctx, stoppedlog.ConfigMap, metav1.GetOptions{})
	if kerrors.IsNotFound(err) {
		return excerpt{}, errNoPod
	}
	if err != nil {
		return excerpt{}, fmt.Errorf("cannot read the log from before the stop: %w", err)
	}
	log, found := stored.BinaryData[stoppedlog.Key(q.Service)]
	if !found {
		return excerpt{}, errNoPod
	}
	selection := stoppedlog.Selection{TailLines: q.TailLines, Timestamps: q.Timestamps}
	switch {
	case q.SinceTime != nil:
		selection.Since = q.SinceTime.Time
	case q.SinceSeconds != nil:
		selection.Since = time.Now().Add(-time.Duration(*q.SinceSeconds) * time.Second)
	}
	return endOf(selection.From(log)), nil
}
