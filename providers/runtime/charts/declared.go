package charts

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/runtimechart"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// maxFile is the maximum size of a file that is read from a chart.
const maxFile = 256 << 10

var errNoFile = errors.New("the chart has no such file")

// Features returns the features that the runtime chart in archive lists in its annotation. It returns an [IncompatibleError] if the chart
// is too old to deploy.
func Features(archive []byte) (features []v1alpha1.ChartFeature, _ error) {
	annotations, err := Annotations(archive)
	if err != nil {
		return nil, err
	}
	for name := range strings.SplitSeq(annotations[v1alpha1.AnnotationSupports], ",") {
		features = append(features, v1alpha1.ChartFeature(strings.TrimSpace(name)))
	}
	if !slices.Contains(features, v1alpha1.FeatureSingleCopy) {
		return nil, &IncompatibleError{fmt.Sprintf("the runtime chart is too old, because its annotation %s does not include %s: "+
			"ask the operator to set runtimeChart.version of the ClusterProviderConfig to %s or later",
			v1alpha1.AnnotationSupports, v1alpha1.FeatureSingleCopy, runtimechart.Oldest)}
	}
	return features, nil
}

// images returns the images of Steading's in-pod agent and of the docker sidecar, from a runtime chart's values.
func images(archive []byte) ([]string, error) {
	var values struct {
		Workspace struct {
			Agent string `json:"agent"`
		} `json:"workspace"`
		Docker struct {
			Image string `json:"image"`
		} `json:"docker"`
	}
	if err := decode(archive, "values.yaml", &values); err != nil && !errors.Is(err, errNoFile) {
		return nil, err
	}
	var all []string
	for _, image := range []string{values.Workspace.Agent, values.Docker.Image} {
		if image != "" {
			all = append(all, image)
		}
	}
	return all, nil
}

// Annotations returns the annotations of an archive's Chart.yaml. It avoids Helm's loader, which also parses values and subcharts. Running
// that loader on a tenant's chart is safe only in the renderer's child process.
func Annotations(archive []byte) (map[string]string, error) {
	var chart struct {
		Annotations map[string]string `json:"annotations"`
	}
	err := decode(archive, "Chart.yaml", &chart)
	return chart.Annotations, err
}

// decode reads one YAML file of the archive's top folder.
func decode(archive []byte, file string, into any) error {
	unzipped, err := gzip.NewReader(bytes.NewReader(archive))
	if err != nil {
		return errors.Wrap(err, "cannot unpack the chart")
	}
	for files := tar.NewReader(unzipped); ; {
		h, err := files.Next()
		if errors.Is(err, io.EOF) {
			err = errNoFile
		}
		if err != nil {
			return errors.Wrapf(err, "cannot find a %s of at most %d KiB", file, maxFile>>10)
		}
		if _, name, _ := strings.Cut(h.Name, "/"); name != file || h.Size > maxFile {
			continue
		}
		raw, err := io.ReadAll(files)
		return errors.Wrapf(errors.Join(err, yaml.Unmarshal(raw, into)), "cannot read %s", file)
	}
}

// ForPods reads the runtime chart's settings for the pods that the provider builds. If agentImage is empty, the chart's image repository
// for the in-pod agent is used.
func ForPods(archive []byte, agentImage string) (stackpods.Chart, error) {
	var chart struct {
		Name    string `json:"name"`
		Version string `json:"version"`
	}
	if err := decode(archive, "Chart.yaml", &chart); err != nil {
		return stackpods.Chart{}, err
	}
	values := json.RawMessage("{}")
	if err := decode(archive, "values.yaml", &values); err != nil && !errors.Is(err, errNoFile) {
		return stackpods.Chart{}, err
	}
	return stackpods.ChartOf(chart.Name, chart.Version, values, agentImage)
}
