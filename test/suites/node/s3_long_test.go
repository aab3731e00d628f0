//go:build node && long

package node

import (
	"net"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/local/s3"
	"github.com/steading-dev/steading/test/harness"
)

// startS3 starts an S3 server outside the cluster, on an address that pods can reach.
func startS3(t *testing.T) *s3.Server {
	t.Helper()
	server, err := s3.Start(t.Context(), s3.Options{Dir: t.TempDir(), Address: net.JoinHostPort(suite.Plane.Address(), "0")})
	must(t, err)
	t.Cleanup(server.Stop)
	return server
}

// backUpToS3 sends backups to a new S3 server instead of the built-in object store, until the test ends.
func backUpToS3(t *testing.T) *s3.Server {
	t.Helper()
	server := startS3(t)
	credential := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "external-s3"},
		StringData: map[string]string{"accessKeyID": server.AccessKeyID, "secretAccessKey": server.SecretAccessKey},
	}
	suite.Create(t, credential)
	setDestination(t, func(d *backupv1.Destination) {
		d.Endpoint = server.Endpoint
		d.Bucket = server.Bucket
		d.CredentialsSecretRef.Name = credential.Name
	})
	return server
}

// setDestination changes the platform's backup destination until the test ends.
func setDestination(t *testing.T, edit func(*backupv1.Destination)) {
	t.Helper()
	config := &backupv1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	harness.Set(t, &suite, config, func(c *backupv1.ClusterProviderConfig) { edit(&c.Spec.Destination) })
}
