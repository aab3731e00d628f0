package helm

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/internal/client"
)

const (
	statusDeployed = "deployed"
	statusFailed   = "failed"
	// entry is the key under which Helm stores the release record in a revision's Secret.
	entry = "release"
)

var secrets = corev1.SchemeGroupVersion.WithResource("secrets")

// A Revision holds the newest revision of a Helm release. It is read from Helm's Secret, so that planning does not need the helm binary.
type Revision struct { //nolint:recvcheck // Only the read method needs a pointer receiver.
	Name, Namespace string
	// Status is empty if there is no such release.
	Status string
	// Version and ChartAnnotations come from the chart's metadata.
	Version          string
	ChartAnnotations map[string]string
	// Values are the user-supplied values, as a JSON object.
	Values []byte
	// DeployedValues are the values of the newest revision that Helm has applied successfully. They are nil if there is none.
	DeployedValues []byte
	// Secret is the metadata of Helm's Secret, which includes the labels of the release.
	Secret metav1.ObjectMeta

	record []byte
}

// Last reads the newest revision of a release.
func Last(ctx context.Context, c *client.Client, namespace, name string) (Revision, error) {
	r := Revision{Name: name, Namespace: namespace, Values: []byte("{}")}
	all, err := client.List[corev1.Secret](ctx, c, client.Ref{Resource: secrets, Namespace: namespace, Labels: "owner=helm,name=" + name})
	slices.SortFunc(all, func(a, b corev1.Secret) int { return cmp.Compare(number(b), number(a)) })
	if err == nil && len(all) > 0 {
		err = r.read(all[0])
	}
	if i := slices.IndexFunc(all, func(s corev1.Secret) bool { return s.Labels["status"] == statusDeployed }); err == nil && i >= 0 {
		deployed := Revision{Values: []byte("{}")}
		err = deployed.read(all[i])
		r.DeployedValues = deployed.Values
	}
	if err != nil {
		return r, fmt.Errorf("cannot read the Helm release %s: %w", name, err)
	}
	return r, nil
}

// Deployed reports whether Helm has applied the revision successfully.
func (r Revision) Deployed() bool { return r.Status == statusDeployed }

// Failed reports whether Helm has given up on the revision, possibly after applying part of it.
func (r Revision) Failed() bool { return r.Status == statusFailed }

func number(s corev1.Secret) int {
	n, _ := strconv.Atoi(s.Labels["version"]) // Ignore the error: Helm always writes a number.
	return n
}

func (r *Revision) read(s corev1.Secret) error {
	unzipped, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewReader(s.Data[entry])))
	if err != nil {
		return err
	}
	r.record, err = io.ReadAll(unzipped)
	if err != nil {
		return err
	}
	var record struct {
		Info struct {
			Status string `json:"status"`
		} `json:"info"`
		Chart struct {
			Metadata struct {
				Version     string            `json:"version"`
				Annotations map[string]string `json:"annotations"`
			} `json:"metadata"`
		} `json:"chart"`
		Config json.RawMessage `json:"config"`
	}
	if err := json.Unmarshal(r.record, &record); err != nil {
		return err
	}
	r.Secret, r.Status = s.ObjectMeta, record.Info.Status
	r.Version, r.ChartAnnotations = record.Chart.Metadata.Version, record.Chart.Metadata.Annotations
	if bytes.HasPrefix(record.Config, []byte("{")) {
		r.Values = record.Config
	}
	return nil
}

// Exists reports whether there is such a release, in any state.
func (r Revision) Exists() bool { return r.Status != "" }

// Unfinished reports whether the revision is pending, because Helm is still applying it or was killed while applying it.
func (r Revision) Unfinished() bool { return strings.HasPrefix(r.Status, "pending-") }

// Uninstalling reports whether the release's removal has begun.
func (r Revision) Uninstalling() bool { return r.Status == "uninstalling" }

// MarkFailed marks an unfinished revision as failed, as Helm itself does when it can handle an interrupt. Helm rejects upgrades while a
// revision is pending.
func (r Revision) MarkFailed(ctx context.Context, c *client.Client) error {
	record, err := jsonpatch.MergePatch(r.record, []byte(`{"info": {"status": "`+statusFailed+`", "description": "Interrupted"}}`))
	if err != nil {
		return err
	}
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	_, _ = w.Write(record) // Writing to a buffer cannot fail.
	_ = w.Close()
	// The resourceVersion prevents overwriting the record if Helm has finished in the meantime.
	return c.Patch(ctx, r.ref(), corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{ResourceVersion: r.Secret.ResourceVersion, Labels: map[string]string{"status": statusFailed}},
		Data:       map[string][]byte{entry: base64.StdEncoding.AppendEncode(nil, zipped.Bytes())},
	})
}

// Annotate sets an annotation on the Secret of this revision only.
func (r Revision) Annotate(ctx context.Context, c *client.Client, key, value string) error {
	return c.Patch(ctx, r.ref(), corev1.Secret{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{key: value}}})
}

func (r Revision) ref() client.Ref {
	return client.Ref{Resource: secrets, Namespace: r.Namespace, Name: r.Secret.Name}
}
