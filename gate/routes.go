package gate

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/util/retry"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/ticket"
)

// maxSpent limits the number of sign-in links that can be used for one environment within a few minutes, and therefore the size of the
// annotation that records them.
const maxSpent = 1000

var configMaps = schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}

// routeMaps implements [proxy.Cluster] by writing to the ConfigMaps of routes.
type routeMaps struct{ client dynamic.ResourceInterface }

func (m routeMaps) Annotate(ctx context.Context, name string, annotations map[string]string) error {
	return m.patch(ctx, name, metav1.ObjectMeta{Annotations: annotations})
}

// Spend records the use of a ticket. The patch includes the resourceVersion that was read, so that only one of two replicas can record it.
func (m routeMaps) Spend(ctx context.Context, name, id string, expires int64) (first bool, _ error) {
	err := retry.RetryOnConflict(retry.DefaultRetry, func() error {
		have, err := m.client.Get(ctx, name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		spent := map[string]int64{}
		if json.Unmarshal([]byte(have.GetAnnotations()[route.AnnotationSpent]), &spent) != nil || spent == nil {
			spent = map[string]int64{}
		}
		_, used := spent[id]
		if first = !used; used {
			return nil
		}
		past := time.Now().Add(-ticket.Life).Unix() // Keep expired entries longer: another replica's clock may be behind.
		maps.DeleteFunc(spent, func(_ string, expires int64) bool { return expires < past })
		if spent[id] = expires; len(spent) > maxSpent {
			return fmt.Errorf("more than %d links were used within a few minutes", maxSpent)
		}
		record, err := json.Marshal(spent)
		if err != nil {
			return err
		}
		return m.patch(ctx, name, metav1.ObjectMeta{
			ResourceVersion: have.GetResourceVersion(), Annotations: map[string]string{route.AnnotationSpent: string(record)},
		})
	})
	return first && err == nil, err
}

func (m routeMaps) patch(ctx context.Context, name string, meta metav1.ObjectMeta) error {
	patch, err := json.Marshal(metav1.PartialObjectMetadata{ObjectMeta: meta})
	if err == nil {
		_, err = m.client.Patch(ctx, name, types.MergePatchType, patch, metav1.PatchOptions{FieldManager: names.Gate})
	}
	return err
}
