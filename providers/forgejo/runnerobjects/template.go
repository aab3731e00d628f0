package runnerobjects

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/json"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/quantitycheck"
)

// podTemplate parses and validates a pool's pod template.
func podTemplate(p *steading.RunnerPod) (*corev1.PodTemplateSpec, error) {
	if p == nil {
		return nil, refused("spec.pod", "the pool has neither a pod nor a virtual machine")
	}
	if err := checkTemplate(podField, p.Template.Raw); err != nil {
		return nil, err
	}
	t := &corev1.PodTemplateSpec{}
	strict, err := json.UnmarshalStrict(p.Template.Raw, t)
	if err != nil {
		return nil, unreadable(podField, "pod template", p.Template.Raw, err)
	}
	if len(strict) > 0 && len(t.Spec.Containers) == 0 {
		return nil, refused(podField, "%s: write the template as {spec: {containers: [{name: %s, image: ...}]}}", strict[0], p.JobContainer)
	}
	if len(strict) > 0 {
		return nil, refused(podField, "%s", strict[0])
	}
	if err := checkMetadata(podField+".metadata", t.ObjectMeta); err != nil {
		return nil, err
	}
	return t, usable(&t.Spec, p.JobContainer)
}

// maxTemplate limits a template's bytes, because each RunnerInstance, child and pod holds a copy.
const maxTemplate = 64 << 10

// checkTemplate checks the size and the quantities before typed decoding. It leaves invalid JSON for that decoder to report.
func checkTemplate(field string, raw []byte) error {
	if len(raw) > maxTemplate {
		return refused(field, "the template is %d bytes long, but the limit is %d because it is copied for each runner: move large content into an image", len(raw), maxTemplate)
	}
	var template any
	if err := json.UnmarshalCaseSensitivePreserveInts(raw, &template); err != nil {
		return nil //nolint:nilerr // The typed decoder reports invalid JSON.
	}
	if err := quantitycheck.Check(template); err != nil {
		return refused(field, "%s", err)
	}
	return nil
}

// unreadable explains a decoding error. It adds the path of a malformed quantity, which the decoder omits.
func unreadable(field, what string, raw []byte, err error) error {
	var template any
	if errors.Is(err, resource.ErrFormatWrong) && json.UnmarshalCaseSensitivePreserveInts(raw, &template) == nil {
		if at := quantitycheck.Invalid(template); at != "" {
			return refused(field+"."+at, "invalid quantity: use a number and a unit, such as 500m or 2Gi")
		}
	}
	return refused(field, "not a valid %s: %s", what, err)
}

// usable rejects a pod spec that cannot host a runner.
func usable(s *corev1.PodSpec, jobContainer string) error {
	main := container(s, jobContainer)
	switch {
	case main == nil:
		return refused(podField+".spec.containers", "no container is named %s, the name set in spec.pod.jobContainer", jobContainer)
	case len(main.Command) > 0 || len(main.Args) > 0:
		return refused(podField+".spec.containers["+jobContainer+"]", "the fields command and args are not allowed, because Steading starts the runner in this container: remove them")
	case s.RestartPolicy != "" && s.RestartPolicy != corev1.RestartPolicyNever:
		return refused(podField+".spec.restartPolicy", "the value is %s but must be Never, because a runner's credential can be used only once", s.RestartPolicy)
	}
	if err := usablePriority(podField+".spec.priorityClassName", s.PriorityClassName); err != nil {
		return err
	}
	for i, v := range s.Volumes {
		if reservedVolume(v.Name) {
			return refused(fmt.Sprintf("%s.spec.volumes[%d].name", podField, i), "the name %s is reserved for a volume that Steading adds", v.Name)
		}
	}
	if err := usableContainers(podField+".spec.initContainers", s.InitContainers); err != nil {
		return err
	}
	return usableContainers(podField+".spec.containers", s.Containers)
}

// usablePriority rejects the system- priority classes, which would preempt other tenants' pods.
func usablePriority(field, class string) error {
	if strings.HasPrefix(class, "system-") {
		return refused(field, "%s is reserved for critical system pods: use another priority class, or none", class)
	}
	return nil
}

// usableContainers rejects containers that use a reserved name, mount over the runner's directory, or mount its credential.
func usableContainers(field string, all []corev1.Container) error {
	for i, c := range all {
		if c.Name == programVolume || c.Name == dockerName {
			return refused(fmt.Sprintf("%s[%d].name", field, i), "the name %s is reserved for a container that Steading adds", c.Name)
		}
		for j, m := range c.VolumeMounts {
			at := fmt.Sprintf("%s[%d].volumeMounts[%d]", field, i, j)
			if reservedVolume(m.Name) {
				return refused(at+".name", "volume %s is reserved for Steading's own mounts in the job container", m.Name)
			}
			if p := path.Clean(m.MountPath); p == "/" || p == reservedFolder || strings.HasPrefix(p, reservedFolder+"/") {
				return refused(at+".mountPath", "%s overlaps the directory in which the runner is installed: use another directory", m.MountPath)
			}
		}
	}
	return nil
}

func reservedVolume(name string) bool {
	return slices.Contains([]string{programVolume, credentialsVolume, cacheVolume, dockerName, sharedVolume, caVolume}, name)
}

// checkMetadata rejects Steading's own labels in a template, because they could forge ownership. It also rejects finalizers and owner
// references, which interfere with deletion.
func checkMetadata(field string, m metav1.ObjectMeta) error {
	for k := range m.Labels {
		if k == names.LabelManagedBy || strings.HasPrefix(k, names.LabelPrefix) {
			return refused(field+".labels", "the label %s is reserved for Steading: remove it", k)
		}
	}
	if len(m.Finalizers) > 0 || len(m.OwnerReferences) > 0 {
		return refused(field, "finalizers and ownerReferences are not allowed, because they can block or trigger a runner's deletion: remove them")
	}
	return nil
}
