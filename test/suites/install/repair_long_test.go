//go:build node && long

package install

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

// TestObjectStoreIsRepairedAndTriedFromAPod covers the parts of install that need a real kubelet and real volume controllers. It
// also runs the Configuration package's examples on that installation.
func TestObjectStoreIsRepairedAndTriedFromAPod(t *testing.T) {
	const again = "kubectl steading install --yes --skip-proof"
	c := newCluster(t)
	c.flags += allowDockerHub
	c.run(t, again+c.flags, "is ready")

	t.Run("DeletedClaimKeepsItsVolume", func(t *testing.T) {
		const volume = "kubectl get -n steading-system pvc/steading-store -o jsonpath='{.status.phase} {.spec.volumeName}'"
		before := c.run(t, volume, "Bound")
		c.run(t, "kubectl delete -n steading-system pvc/steading-store --wait=false")
		c.run(t, again+c.flags, "Restart the object store", "Reuse the volume", "is ready")
		c.run(t, volume, before)
	})

	// The store's Service is a bucket that only pods can reach. The operator's computer is behind a proxy that cannot reach it.
	t.Run("BucketIsTriedFromTheCluster", func(t *testing.T) {
		proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) }))
		defer proxy.Close()
		shell := "export HTTP_PROXY=" + proxy.URL + ` NO_PROXY=${HOST%:*}
entry() { kubectl get -n steading-system secret/steading-store -o jsonpath="{.data.$1}" | base64 -d; }
export AWS_ACCESS_KEY_ID=$(entry accessKeyID) AWS_SECRET_ACCESS_KEY=$(entry secretAccessKey); `
		move := again + " --bucket " + storeURL + "/backups/elsewhere" + c.flags
		c.run(t, shell+"! AWS_SECRET_ACCESS_KEY=mistyped "+move, "temporary pod", "SignatureDoesNotMatch", "nothing was changed")
		c.run(t, shell+move, "temporary pod", "is ready")
		c.run(t, shell+again+c.flags, "Nothing was changed", "was not tried")
		c.run(t, "kubectl wait -n crossplane-system pods -l app.kubernetes.io/name=steading-bucket-test --for=delete --timeout=2m")
	})

	t.Run("PackageExamplesRun", c.wantPackageExamplesToRun)
}
