package charts

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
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

func TestFeatures(t *testing.T) {
	const unannotated, workspace = "name: runtime", "workspace: {enabled: false}"
	supports := func(list string) string { return fmt.Sprintf("annotations: {steading.dev/supports: %q}", list) }
	for name, tc := range map[string]struct {
		files map[string]string
		want  string
	}{
		"Declared":        {map[string]string{"Chart.yaml": supports("workspace, docker-like,")}, "[workspace docker-like]"},
		"DeclaredNothing": {map[string]string{"Chart.yaml": supports(""), "values.yaml": workspace}, "[]"},
		"Chart0.2.0":      {map[string]string{"Chart.yaml": unannotated, "values.yaml": workspace}, "[workspace]"},
		"Chart0.1.0":      {map[string]string{"Chart.yaml": unannotated, "values.yaml": "docker: {workspace: a}"}, "[]"},
		"Subchart":        {map[string]string{"Chart.yaml": unannotated, "charts/a/values.yaml": workspace}, "[]"},
	} {
		if have, err := Features(archiveOf(t, tc.files)); err != nil || fmt.Sprint(have) != tc.want {
			t.Errorf("%s: have %v, %v, want %s", name, have, err, tc.want)
		}
	}
	if _, err := Features(archiveOf(t, map[string]string{"values.yaml": workspace})); err == nil {
		t.Error("an archive without Chart.yaml passes for a chart")
	}
}
