package recovery

import (
	"encoding/json"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bucket"
)

// providerConfig duplicates part of provider-backup's ClusterProviderConfig; see [Cluster] for the reason. A test checks that the two
// match.
type providerConfig struct {
	Metadata metav1.ObjectMeta `json:"metadata"`
	Spec     struct {
		Destination   *destinationConfig            `json:"destination"`
		Earlier       []destinationConfig           `json:"earlierDestinations"`
		ObjectStore   *destinationConfig            `json:"objectStore"`
		Tenants       []tenantConfig                `json:"tenants"`
		KeysSecretRef steading.LocalSecretReference `json:"keysSecretRef"`
		Recipients    []string                      `json:"recipients"`
	} `json:"spec"`
}

type tenantConfig struct {
	Name         string              `json:"name"`
	Destinations []destinationConfig `json:"destinations"`
}

type destinationConfig struct {
	Endpoint             string                        `json:"endpoint"`
	UnitEndpoint         string                        `json:"unitEndpoint"`
	PublicEndpoint       string                        `json:"publicEndpoint"`
	Region               string                        `json:"region"`
	Bucket               string                        `json:"bucket"`
	Prefix               string                        `json:"prefix"`
	VirtualHosted        bool                          `json:"virtualHosted"`
	CABundle             string                        `json:"caBundle"`
	CredentialsSecretRef steading.LocalSecretReference `json:"credentialsSecretRef"`
	PodIdentity          bool                          `json:"podIdentity"`
	MaxParts             int64                         `json:"maxParts"`
	Lock                 *struct {
		Mode   string          `json:"mode"`
		Period steading.Period `json:"period"`
	} `json:"lock"`
}

// BucketConfig returns the client configuration for a destination of provider-backup's config, given as JSON.
func BucketConfig(destination []byte, credential *corev1.Secret) (bucket.Config, error) {
	var d destinationConfig
	err := json.Unmarshal(destination, &d)
	return d.bucket(credential), err
}

func (d destinationConfig) bucket(credential *corev1.Secret) bucket.Config {
	entry := func(key string) string { return strings.TrimSpace(string(credential.Data[key])) }
	c := bucket.Config{
		Endpoint: d.Endpoint, UnitEndpoint: d.UnitEndpoint, PublicEndpoint: d.PublicEndpoint, Region: d.Region, Bucket: d.Bucket, Prefix: d.Prefix,
		CA: []byte(d.CABundle), VirtualHosted: d.VirtualHosted, PodIdentity: d.PodIdentity, MaxParts: d.MaxParts,
		AccessKeyID: entry("accessKeyID"), SecretAccessKey: entry("secretAccessKey"), SessionToken: entry("sessionToken"),
	}
	if d.Lock != nil {
		c.Lock = bucket.Lock{Mode: strings.ToUpper(d.Lock.Mode), Period: d.Lock.Period.Duration()}
	}
	return c
}
