package recovery

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bucket"
)

// A Renewal replaces the credentials in a kit that their buckets reject. A credential may have been rotated since the kit was written, and
// is often revoked after the loss of a cluster.
type Renewal struct {
	// Platform is the live platform, whose credentials are tried before those in the AWS environment variables. Optional.
	Platform Getter
	// Endpoint replaces the S3 endpoint of the kit's default bucket. Optional.
	Endpoint string
	// Say is called with a line of output for each replaced credential.
	Say func(string)
}

// A credential holds the data of a bucket's Secret, and a description of its source.
type credential struct {
	source string
	data   any
}

// Run tries each bucket of the kit, and changes the kit in memory. It returns an error for each bucket that rejects all credentials. It
// ignores other errors, which the first use of the bucket reports.
func (r Renewal) Run(ctx context.Context, k *Kit) (rejected error) {
	config, _ := k.Get(ctx, backupConfigKind, "", names.DefaultProviderConfig)
	if config == nil {
		return nil
	}
	for _, d := range destinationsIn(config) {
		secret, _ := k.Get(ctx, secretKind, names.SystemNamespace, credentialName(d))
		if secret == nil {
			continue
		}
		endpoint := ""
		if d["endpoint"] == text(config, "spec", "destination", "endpoint") {
			endpoint = r.Endpoint
		}
		try := func() error { return tryBucket(ctx, k, d, endpoint) }
		switch err := try(); {
		case bucket.Code(err) == "NoSuchBucket":
			r.dropIfEarlier(config, locationOf(d))
		case errors.Is(err, bucket.ErrServer):
			rejected = errors.Join(rejected, r.renew(ctx, d, secret, err, try))
		}
	}
	return rejected
}

// dropIfEarlier removes a deleted bucket from the kit's earlier destinations, because it would make every restore fail.
func (r Renewal) dropIfEarlier(config *unstructured.Unstructured, deleted location) {
	spec, _ := config.Object["spec"].(map[string]any)
	earlier, _ := spec["earlierDestinations"].([]any)
	if i := slices.IndexFunc(earlier, func(d any) bool { return locationOf(d) == deleted }); i >= 0 {
		spec["earlierDestinations"] = slices.Delete(earlier, i, i+1)
		r.Say("bucket " + deleted.bucket + ", an earlier destination, no longer exists, so its backups are lost")
	}
}

// renew writes each candidate into the kit's Secret, until try succeeds. rejection is the error for the kit's own credential.
func (r Renewal) renew(ctx context.Context, destination map[string]any, secret *unstructured.Unstructured, rejection error, try func() error) error {
	name := locationOf(destination).bucket
	failures := []string{fmt.Sprintf("the kit's Secret %s: %v", secret.GetName(), rejection)}
	tried := []any{secret.Object["data"]}
	for _, c := range append(r.platformCredentials(ctx, destination), environmentCredentials()...) {
		if slices.ContainsFunc(tried, func(data any) bool { return reflect.DeepEqual(data, c.data) }) {
			continue
		}
		tried = append(tried, c.data)
		secret.Object["data"] = c.data
		err := try()
		if err == nil {
			r.Say(fmt.Sprintf("bucket %s rejects the kit's credential, so this command uses %s", name, c.source))
			return nil
		}
		failures = append(failures, fmt.Sprintf("%s: %v", c.source, err))
	}
	secret.Object["data"] = tried[0]
	return fmt.Errorf("no credential works for bucket %s: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY to its current credential. These were tried:\n  %s",
		name, strings.Join(failures, "\n  "))
}

// platformCredentials returns the live platform's credentials for the same bucket, and its Secret with the same name as in the kit.
func (r Renewal) platformCredentials(ctx context.Context, destination map[string]any) (all []credential) {
	if r.Platform == nil {
		return nil
	}
	var secrets []string
	if config, err := r.Platform.Get(ctx, backupConfigKind, "", names.DefaultProviderConfig); err == nil {
		for _, d := range destinationsIn(config) {
			if d["bucket"] == destination["bucket"] && credentialName(d) != "" {
				secrets = append(secrets, credentialName(d))
			}
		}
	}
	for _, name := range append(secrets, credentialName(destination)) {
		if secret, err := r.Platform.Get(ctx, secretKind, names.SystemNamespace, name); err == nil {
			all = append(all, credential{"the platform's Secret " + name, secret.Object["data"]})
		}
	}
	return all
}

// environmentCredentials returns the credential in the variables of the AWS CLI, if they are set.
func environmentCredentials() []credential {
	data := map[string]any{}
	set := func(entry, variable string) {
		if value := os.Getenv(variable); value != "" {
			data[entry] = base64.StdEncoding.EncodeToString([]byte(value))
		}
	}
	set("accessKeyID", "AWS_ACCESS_KEY_ID")
	set("secretAccessKey", "AWS_SECRET_ACCESS_KEY")
	set("sessionToken", "AWS_SESSION_TOKEN")
	switch {
	case data["accessKeyID"] == nil:
		return nil
	case data["sessionToken"] != nil:
		return []credential{{"the credential in AWS_ACCESS_KEY_ID, which expires with its AWS_SESSION_TOKEN", data}}
	}
	return []credential{{"the credential in AWS_ACCESS_KEY_ID", data}}
}

func tryBucket(ctx context.Context, k *Kit, destination map[string]any, endpoint string) error {
	var config destinationConfig
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(destination, &config); err != nil {
		return err
	}
	b, err := openBucket(ctx, k, config, endpoint)
	if err == nil {
		_, err = b.List(ctx, names.Kits)
	}
	return err
}
