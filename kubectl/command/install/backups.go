package install

import (
	"cmp"
	"errors"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Backups specify the backup bucket. Its credential is read from the environment variables of the AWS CLI.
type Backups struct {
	// Bucket is a URL: https://SERVER/BUCKET, and optionally a folder.
	Bucket, Region string
	// ObjectStore enables or disables the built-in object store. Nil keeps the current setting.
	ObjectStore *bool
	// KeysFile is a file with a Secret of backup keys, which are added to the platform's keys.
	KeysFile string
}

//nolint:gosec,nolintlint // G101: these are the names of Secrets and variables.
const (
	defaultKeysSecret   = "backup-keys"
	defaultBucketSecret = "backup-bucket"
	credentialVariables = "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"
)

// keysSecret returns the name of the Secret with the backup keys.
func keysSecret(v *values, at *cluster) string {
	return cmp.Or(v.Settings.Backup.KeysSecretRef.Name, at.backups.KeysSecretRef.Name, defaultKeysSecret)
}

// backupSettings is the spec of provider-backup's ClusterProviderConfig.
type backupSettings backupv1.ProviderConfigSpec

func (s backupSettings) on() bool { return s.Destination.Bucket != "" }

// choose applies --bucket and --bucket-region to the settings.
func (b Backups) choose(s *backupSettings, p *plan) error {
	d, live := &s.Destination, p.at.backups
	p.former = live.Destination
	if b.Bucket != "" {
		to, err := parseBucket(b.Bucket)
		if err != nil {
			return err
		}
		if !live.on() {
			p.former = *d
		}
		p.moveDestination(s, to)
		s.KeysSecretRef.Name = cmp.Or(s.KeysSecretRef.Name, live.KeysSecretRef.Name, defaultKeysSecret)
		if !d.PodIdentity && !live.Destination.PodIdentity {
			d.CredentialsSecretRef.Name = cmp.Or(d.CredentialsSecretRef.Name, live.Destination.CredentialsSecretRef.Name, defaultBucketSecret)
		}
	}
	if b.Region != "" && !s.on() {
		return terminal.UsageError("--bucket-region needs --bucket")
	}
	d.Region = cmp.Or(b.Region, d.Region)
	return nil
}

// moveDestination points the destination at a location. The settings of the former server do not carry over to another server, and an
// earlier destination gets back the settings that it had.
func (p *plan) moveDestination(s *backupSettings, to backupv1.Destination) {
	d, given := &s.Destination, p.given.Settings.Backup.Destination
	earlier := slices.Concat(s.EarlierDestinations, p.at.backups.EarlierDestinations)
	i := slices.IndexFunc(earlier, func(e backupv1.Destination) bool { return sameLocation(e, to) && e.PodIdentity == p.former.PodIdentity })
	switch {
	case p.former.Bucket == "" && i < 0, sameLocation(p.former, to):
	case i >= 0:
		*d = earlier[i]
	case !sameServer(p.former, to):
		if given.Endpoint != "" && !sameServer(given, to) {
			given = backupv1.Destination{}
		}
		copyServerSettings(d, given)
	}
	d.Endpoint = to.Endpoint
	d.Bucket = to.Bucket
	d.Prefix = to.Prefix
}

// copyServerSettings copies the optional fields that are valid for only one S3 server.
func copyServerSettings(to *backupv1.Destination, from backupv1.Destination) {
	to.Region = from.Region
	to.UnitEndpoint = from.UnitEndpoint
	to.PublicEndpoint = from.PublicEndpoint
	to.UnitNetworks = from.UnitNetworks
}

// parseBucket parses the value of --bucket.
func parseBucket(text string) (d backupv1.Destination, _ error) {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || u.User != nil || strings.Trim(u.Path, "/") == "" {
		return d, terminal.UsageError("write --bucket as https://SERVER/BUCKET, such as https://s3.eu-central-1.amazonaws.com/acme-backups")
	}
	d.Endpoint = u.Scheme + "://" + u.Host
	d.Bucket, d.Prefix, _ = strings.Cut(strings.Trim(u.Path, "/"), "/")
	return d, nil
}

// bucketURL returns a destination's location in the form of --bucket.
func bucketURL(d backupv1.Destination) string {
	return strings.TrimSuffix(d.Endpoint, "/") + (&url.URL{Path: path.Join("/", d.Bucket, d.Prefix)}).EscapedPath()
}

func sameServer(a, b backupv1.Destination) bool {
	return strings.EqualFold(strings.TrimSuffix(a.Endpoint, "/"), strings.TrimSuffix(b.Endpoint, "/"))
}

func sameLocation(a, b backupv1.Destination) bool {
	return sameServer(a, b) && path.Join(a.Bucket, a.Prefix) == path.Join(b.Bucket, b.Prefix)
}

// givenCredential returns a Secret with the credential in the AWS environment variables.
func givenCredential(name string) (*corev1.Secret, error) {
	id, key := os.Getenv("AWS_ACCESS_KEY_ID"), os.Getenv("AWS_SECRET_ACCESS_KEY")
	switch {
	case id == "" || key == "":
		return nil, errors.New("the bucket needs a credential: set " + credentialVariables)
	case os.Getenv("AWS_SESSION_TOKEN") != "":
		return nil, errors.New("AWS_SESSION_TOKEN is set, so the credential would expire: use a long-term access key for the bucket")
	}
	return credentialSecret(name, id, key), nil
}

func credentialSecret(name, id, key string) *corev1.Secret {
	return newSecret(name, map[string][]byte{"accessKeyID": []byte(id), "secretAccessKey": []byte(key)})
}

func describeBucket(d backupv1.Destination) string {
	return "the bucket " + path.Join(d.Bucket, d.Prefix) + " at " + d.Endpoint
}

func describeBackups(s backupSettings, store storeValues) string {
	bucket := "to " + describeBucket(s.Destination)
	switch {
	case s.on() && store.on():
		return bucket + "; the backups in the built-in object store stay readable"
	case s.on():
		return bucket
	case store.on():
		return "to the built-in object store, which does not survive the loss of the cluster. For disaster recovery, pass --bucket https://SERVER/BUCKET"
	}
	return "off: pass --bucket https://SERVER/BUCKET or --object-store to enable backups"
}
