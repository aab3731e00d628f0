package helm

import (
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func failedInstallIsCleanedUp(t *testing.T, s site) {
	const (
		password = "{apiVersion: v1, kind: Secret, metadata: {name: a}}"
		volume   = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
		service  = "{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80}]}}"
		careful  = `{{ if .Release.IsUpgrade }}{{ fail "give the current password" }}{{ end }}`
	)
	for range historyMax + 1 {
		wantError(t, s.Deploy(t.Context(), of("1", password, volume, service, careful, halfway("never", ""))), "cannot install", "never")
		if s.exists(t, halfway("", "")) || s.exists(t, service) || !s.exists(t, password) || !s.exists(t, volume) {
			t.Error("want only the Secret and the volume left")
		}
	}
	must(t, s.Deploy(t.Context(), of("2", password, volume, service, careful, halfway("@yearly", ""))))
	if !s.exists(t, halfway("", "")) || !s.exists(t, service) {
		t.Error("what was cleaned up is not back")
	}
}

func changedJobIsReplaced(t *testing.T, s site) {
	var uids []string
	for _, image := range []string{"1", "1", "2"} {
		must(t, s.Deploy(t.Context(), of(image, server, jobWith("once", "", ""))))
		job, err := s.admin.BatchV1().Jobs(s.namespace).Get(t.Context(), "once", metav1.GetOptions{})
		must(t, err)
		uids = append(uids, string(job.UID))
	}
	if uids[0] != uids[1] || uids[1] == uids[2] {
		t.Errorf("Jobs %v, want a new one only for the new image", uids)
	}
	err := s.Deploy(t.Context(), of("3", strings.ReplaceAll(server, "a: b", "a: c")))
	wantError(t, errors.New(Brief(err)), "spec.selector: field is immutable")
}
