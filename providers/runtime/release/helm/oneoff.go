package helm

import (
	"encoding/base64"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/skipinit"
)

// skipOneOffs prevents the one-off services of an earlier revision from running during a rollback, because an old migration would run
// against the new schema. It signals the rollback to the in-pod agent through the service's Secret instead of the pod template. A pod that
// the failed change did not affect is therefore not restarted.
func (c *Client) skipOneOffs(objs []*unstructured.Unstructured) error {
	for _, obj := range objs {
		var err error
		switch {
		case c.component != "" || obj.GetLabels()[names.LabelService] == "":
		case obj.GetKind() == kindSecret:
			err = markRolledBack(obj)
		case obj.GetKind() == kindDeployment:
			err = replaceOneOffCommand(obj)
		}
		if err != nil {
			return errors.Wrapf(err, "cannot read %s %s of an earlier revision", obj.GetKind(), obj.GetName())
		}
	}
	return nil
}

func markRolledBack(secret *unstructured.Unstructured) error {
	encoded, found, err := unstructured.NestedString(secret.Object, "data", service.ChangeKey)
	if !found {
		return err
	}
	change, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil {
		return err
	}
	encoded = base64.StdEncoding.EncodeToString([]byte(service.RolledBack(string(change))))
	return unstructured.SetNestedField(secret.Object, encoded, "data", service.ChangeKey)
}

// replaceOneOffCommand handles a stored revision of chart 0.3.0, whose in-pod agent ignores the signal in the Secret. It replaces the
// command of a one-off service with a check that always passes. A Deployment of a later chart is left unchanged.
func replaceOneOffCommand(deployment *unstructured.Unstructured) error {
	path := []string{"spec", "template", "spec", "initContainers"}
	containers, found, err := unstructured.NestedSlice(deployment.Object, path...)
	if !found || deployment.GetAnnotations()[skipinit.AnnotationTemplate] != "" {
		return err
	}
	for _, item := range containers {
		if container, ok := item.(map[string]any); ok && container["name"] == names.ServiceContainer {
			container["command"] = []any{agent.Path, "check", "--"}
			delete(container, "args")
		}
	}
	return unstructured.SetNestedSlice(deployment.Object, containers, path...)
}
