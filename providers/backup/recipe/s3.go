package recipe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"

	"github.com/steading-dev/steading/providers/backup/recipe/objects"
)

// The usual environment variables for the credentials of S3 servers and clients. Server variables come first, since a server may also be a
// client of another server.
var (
	serverAccessKeys = []string{"MINIO_ROOT_USER", "MINIO_ACCESS_KEY", "ROOT_ACCESS_KEY", "ROOT_ACCESS_KEY_ID", "RUSTFS_ACCESS_KEY", "AWS_ACCESS_KEY_ID"}
	serverSecretKeys = []string{"MINIO_ROOT_PASSWORD", "MINIO_SECRET_KEY", "ROOT_SECRET_KEY", "ROOT_SECRET_ACCESS_KEY", "RUSTFS_SECRET_KEY", "AWS_SECRET_ACCESS_KEY"}
)

// buckets implements the s3 recipe.
type buckets struct {
	*objects.Store
	// missing is the error for a credential variable that is not set.
	missing error
}

func newS3(t Target) (Recipe, error) {
	tls, err := t.tlsConfig()
	if err != nil {
		return nil, err
	}
	options := t.Store.Options
	c := objects.Config{Endpoint: options["endpoint"], Bucket: options["bucket"], Prefix: t.Store.Prefix(), Region: options["region"], TLS: tls}
	accessKeys, secretKeys := []string{"AWS_ACCESS_KEY_ID"}, []string{"AWS_SECRET_ACCESS_KEY"}
	if t.Store.External() {
		c.Proxy = http.ProxyFromEnvironment
		c.Region = cmp.Or(c.Region, t.setting("AWS_REGION", "AWS_DEFAULT_REGION"))
	} else {
		accessKeys, secretKeys = serverAccessKeys, serverSecretKeys
		c.Region = cmp.Or(c.Region, t.setting("MINIO_SITE_REGION", "MINIO_REGION", "VGW_REGION"), "us-east-1")
		scheme := "http://"
		if tls != nil {
			scheme = "https://"
		}
		c.Endpoint = scheme + net.JoinHostPort(t.address(""))
	}
	var noID, noSecret error
	c.AccessKeyID, noID = t.credential("accessKeyFrom", accessKeys)
	c.SecretAccessKey, noSecret = t.credential("secretKeyFrom", secretKeys)
	if c.AccessKeyID == t.setting("AWS_ACCESS_KEY_ID") {
		c.SessionToken = t.setting("AWS_SESSION_TOKEN")
	}
	store, err := objects.New(c)
	return buckets{store, cmp.Or(noID, noSecret)}, err
}

// credential returns the value of the environment variable that the data store's option names. If the option is not set, it returns the
// value of the first of the given default variables that is set.
func (t Target) credential(option string, usual []string) (string, error) {
	if name := t.Store.Options[option]; name != "" {
		usual = []string{name}
	}
	if value := t.setting(usual...); value != "" {
		return value, nil
	}
	return "", fmt.Errorf("the container has no variable %s: set it, or name another variable in the store's option %s", usual[0], option)
}

func (b buckets) Login(ctx context.Context) error {
	if b.missing != nil {
		return b.missing
	}
	err := b.Check(ctx)
	if errors.Is(err, objects.ErrNotReady) {
		return fmt.Errorf("%w: %w", ErrNotReady, err)
	}
	return err
}
