package writebundle

import (
	"encoding/json"
	"maps"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/move"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// markMove records in the manifest of a move's backup the volumes that no workload mounts, because the charts may not create them again.
func (w Writer) markMove(m *bundle.Manifest) error {
	if move.RecordOf(w.Owner) == nil {
		return nil
	}
	volumes := []runtimev1.RetainedVolume{}
	for _, s := range w.Inventory().Stores {
		switch {
		case s.Retained != nil:
			volumes = append(volumes, *s.Retained)
		case s.VolumeClaim != "" && len(s.Users) == 0: // A user or a Job has created the volume.
			v := runtimev1.RetainedVolume{Name: s.VolumeClaim, Size: *resource.NewQuantity(s.Capacity, resource.BinarySI)}
			if s.Component != names.RuntimeContainer {
				v.Component, v.Unused = s.Component, true
			}
			volumes = append(volumes, v)
		}
	}
	text, err := json.Marshal(volumes)
	annotations := map[string]string{bundle.MoveAnnotation: string(text)}
	maps.Copy(annotations, m.Annotations)
	m.Annotations = annotations
	return err
}
