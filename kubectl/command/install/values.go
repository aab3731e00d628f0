package install

import (
	"bytes"
	"encoding/json"
	"fmt"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"sigs.k8s.io/yaml"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/textfile"
)

// values holds the chart values that install sets or reads. All other values are passed through unchanged.
type values struct {
	Registry string `json:"registry,omitempty"`
	Packages struct {
		Install     bool     `json:"install,omitempty"`
		PullSecrets []string `json:"pullSecrets,omitempty"`
	} `json:"packages,omitzero"`
	// Settings and its fields have no omitzero option, so they appear in the JSON both before and after a change. Otherwise the patch that
	// [edit] computes would add their empty required fields to the values.
	Settings struct {
		Runtime runtimeSettings `json:"runtime"`
		Backup  backupSettings  `json:"backup"`
	} `json:"settings"`
	Runtimes       map[string]process `json:"runtimes,omitempty"`
	Operators      operators          `json:"operators,omitzero"`
	APIServerPorts []int32            `json:"apiServerPorts,omitempty"`
	Login          loginValues        `json:"login,omitzero"`
	ObjectStore    storeValues        `json:"objectStore,omitzero"`
	Certificates   struct {
		ACME        *acmeIssuer `json:"acme,omitempty"`
		LoginIssuer string      `json:"loginIssuer,omitempty"`
	} `json:"certificates,omitzero"`
}

type process struct {
	Replicas int `json:"replicas,omitempty"`
}

// runtimeSettings is the spec of provider-runtime's ClusterProviderConfig, with two fields overridden.
type runtimeSettings struct {
	runtimev1.ProviderConfigSpec
	// PlatformCluster is not a pointer, so that its fields can be read without a nil check.
	PlatformCluster runtimev1.PlatformCluster `json:"platformCluster,omitzero"`
	// Requests uses a pointer to distinguish an explicit zero, which install preserves, from an unset value.
	Requests struct {
		MemoryPercent *int `json:"memoryPercent,omitempty"`
	} `json:"requests,omitzero"`
}

// mergeFiles merges values files into a JSON object, as Helm does.
func mergeFiles(all []byte, files ...string) ([]byte, error) {
	patches, err := readValueFiles(files)
	if err != nil {
		return nil, err
	}
	return mergeValues(all, patches)
}

// readValueFiles returns the values in each file as a JSON object. It reads each file only once, because a file may be a pipe.
func readValueFiles(files []string) (patches [][]byte, _ error) {
	for _, file := range files {
		text, err := textfile.Read(file)
		if err == nil {
			text, err = yaml.YAMLToJSON(text)
		}
		switch {
		case err != nil:
			return nil, fmt.Errorf("cannot read the values in %s: %w", file, err)
		case string(text) == "null":
		case !bytes.HasPrefix(text, []byte("{")):
			return nil, fmt.Errorf("%s has no values: write them as YAML, such as \"registry: ghcr.io/acme\"", file)
		default:
			patches = append(patches, text)
		}
	}
	return patches, nil
}

func mergeValues(all []byte, patches [][]byte) (_ []byte, err error) {
	for _, patch := range patches {
		all, err = jsonpatch.MergePatch(all, patch)
		if err != nil {
			return nil, fmt.Errorf("cannot merge the values: %w", err)
		}
	}
	return all, nil
}

// edit calls change with a typed view of the values, and returns the original values with only those changes applied.
func edit(all []byte, change func(*values) error) ([]byte, *values, error) {
	v := &values{}
	if err := json.Unmarshal(all, v); err != nil {
		return nil, nil, fmt.Errorf("the values are not valid for the chart: %w", err)
	}
	before, err := json.Marshal(v)
	if err != nil {
		return nil, nil, err
	}
	if err := change(v); err != nil {
		return nil, nil, err
	}
	after, err := json.Marshal(v)
	if err != nil {
		return nil, nil, err
	}
	patch, err := jsonpatch.CreateMergePatch(before, after)
	if err != nil {
		return nil, nil, err
	}
	all, err = jsonpatch.MergePatch(all, patch)
	return all, v, err
}
