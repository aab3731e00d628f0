package charts

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"strings"
	"testing"
)

func archiveOf(t *testing.T, files map[string]string) []byte {
	t.Helper()
	var archive bytes.Buffer
	zipped := gzip.NewWriter(&archive)
	w := tar.NewWriter(zipped)
	for name, content := range files {
		err := w.WriteHeader(&tar.Header{Name: "runtime/" + name, Size: int64(len(content))})
		if _, written := w.Write([]byte(content)); err != nil || written != nil {
			t.Fatal(err, written)
		}
	}
	if err := errors.Join(w.Close(), zipped.Close()); err != nil {
		t.Fatal(err)
	}
	return archive.Bytes()
}

func TestAChartWithoutSingleCopyIsTooOld(t *testing.T) {
	supports := func(list string) string { return fmt.Sprintf("annotations: {steading.dev/supports: %q}", list) }
	have, err := Features(archiveOf(t, map[string]string{"Chart.yaml": supports("workspace, single-copy")}))
	if want := "[workspace single-copy]"; err != nil || fmt.Sprint(have) != want {
		t.Errorf("have %v, %v, want %s", have, err, want)
	}
	for _, old := range []string{"name: runtime", supports("workspace,docker-like")} {
		_, err := Features(archiveOf(t, map[string]string{"Chart.yaml": old}))
		if !errors.As(err, new(*IncompatibleError)) || !strings.Contains(err.Error(), "set runtimeChart.version of the ClusterProviderConfig to 0.8.0 or later") {
			t.Errorf("%s: got %v, want an error with the remedy", old, err)
		}
	}
	if _, err := Features(archiveOf(t, map[string]string{"values.yaml": "{}"})); err == nil {
		t.Error("an archive without Chart.yaml passes for a chart")
	}
}
