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

// A failed hook's output may quote data, and every member of a tenant can read the status. The output is therefore stored in a ConfigMap in
// the environment's namespace, which only users who may read its logs can read.

func (h hook) log() *corev1.ConfigMap {
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: h.boundary.Namespace, Name: names.HookLog}}
}

// keepLog stores the output of a failed hook, replacing the previous output. A failure to store it does not delay the Task.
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
