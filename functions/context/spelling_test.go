package context

import (
	"encoding/base64"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/functions/compose/composetest"
)

func TestEquivalentCAAndZoneFormatsProduceTheSameCluster(t *testing.T) {
	const pem = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
	b := base64.StdEncoding.EncodeToString([]byte(pem))
	for _, ca := range []string{pem, b, b[:9] + "\r\n" + b[9:] + "\n", b[:9] + " " + b[9:], strings.TrimRight(b, "=")} {
		xr := composite(t, "tenant-acme", false)
		for field, value := range map[string]string{"caBundle": ca, "zone": "Services.Example.COM."} {
			if err := unstructured.SetNestedField(xr.Object, value, "spec", field); err != nil {
				t.Fatal(err)
			}
		}
		composetest.Observed(t, Compose, xr, cluster, func(c *runtimev1.Cluster) {
			if p := c.Spec.ForProvider; string(p.CABundle) != pem || p.Zone != "services.example.com" {
				t.Errorf("%q: got CA %q and zone %q", ca, p.CABundle, p.Zone)
			}
		})
	}
}
