package task

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// A failed hook's output may quote data, and every member of a tenant reads the status. So the output goes into a ConfigMap of the
// environment's namespace, for those who may read its logs.

func (h hook) log() *corev1.ConfigMap {
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: h.boundary.Namespace, Name: names.HookLog}}
}

// keepLog stores the output of a hook that has failed, in place of the last one. A log that cannot be stored does not delay the Task.
func (h hook) keepLog(ctx context.Context, output string) {
	title := fmt.Sprintf("# %s failed at %s: %s\n", h.state.Describe(), h.now.UTC().Format(time.RFC3339), h.state.Message)
	log := h.log()
	log.BinaryData = map[string][]byte{names.FailedLogKey: []byte(title + h.withoutSecrets(ctx, output))}
	if h.dropLog(ctx) == nil {
		_ = h.deployer.Create(ctx, log)
	}
}

func (h hook) dropLog(ctx context.Context) error {
	return errors.Wrap(client.IgnoreNotFound(h.deployer.Delete(ctx, h.log())), "cannot delete the output of an earlier hook")
}
