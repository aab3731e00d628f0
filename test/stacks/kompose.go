package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"

	"github.com/steading-dev/steading/kubectl/compose"
)

type komposeResult struct {
	converted bool
	// named is whether each service has a Kubernetes Service of its own name, without which the others cannot reach it.
	named bool
}

// tryKompose converts a folder with kompose's defaults. The project is nil if it could not be read.
func tryKompose(ctx context.Context, program, folder string, project *compose.Project) (komposeResult, error) {
	cmd := exec.CommandContext(ctx, program, "convert", "--stdout")
	cmd.Dir = folder
	manifests, err := cmd.Output()
	switch {
	case errors.As(err, new(*exec.ExitError)):
		return komposeResult{}, nil
	case err != nil:
		return komposeResult{}, fmt.Errorf("cannot run kompose: %w", err)
	case project == nil:
		return komposeResult{converted: true}, nil
	}
	nameless := project.ServiceNames()
	for decoder := utilyaml.NewYAMLToJSONDecoder(bytes.NewReader(manifests)); ; {
		var object metav1.PartialObjectMetadata
		if decoder.Decode(&object) != nil {
			return komposeResult{converted: true, named: len(nameless) == 0}, nil //nolint:nilerr // The end of the documents.
		}
		nameless = slices.DeleteFunc(nameless, func(name string) bool { return object.Kind == "Service" && object.Name == name })
	}
}
