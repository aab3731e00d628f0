package recovery

import (
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/fakes/s3memory"
)

// guardedBucket returns a destination whose server accepts only one access key ID. The destination uses the named Secret.
func guardedBucket(t *testing.T, accessKeyID string) func(secret string) string {
	t.Helper()
	b := s3memory.Start(t, nil)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.Header.Get("Authorization"), "Credential="+accessKeyID+"/") {
			b.ServeHTTP(w, r)
			return
		}
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, "<Error><Code>InvalidAccessKeyId</Code></Error>")
	}))
	t.Cleanup(server.Close)
	return func(secret string) string {
		return fmt.Sprintf("{endpoint: %q, bucket: %s, credentialsSecretRef: {name: %s}}", server.URL, s3memory.Name, secret)
	}
}

func credentialSecret(name, accessKeyID string) string {
	return fmt.Sprintf("\n- {apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: steading-system}, data: {accessKeyID: %s, secretAccessKey: c2VjcmV0}}",
		name, base64.StdEncoding.EncodeToString([]byte(accessKeyID)))
}

// wantAllBucketsReadable lists the buckets of a platform with its stored credentials.
func wantAllBucketsReadable(t *testing.T, c Cluster, count int) {
	t.Helper()
	buckets := must(must(OpenDestination(t.Context(), c, "")).Holding(""))
	if _, err := buckets.List(t.Context(), ""); err != nil || len(buckets) != count {
		t.Errorf("the platform has %d buckets and the error %v, want %d readable buckets", len(buckets), err, count)
	}
}

func TestRecoveryUsesTheBucketsCurrentCredential(t *testing.T) {
	bucket := guardedBucket(t, "current")
	for name, tc := range map[string]struct{ inKit, platform, variable, want string }{
		"NotRotated": {inKit: "current", platform: "[]", variable: "other"},
		"FromThePlatform": {
			inKit: "revoked", platform: backupObjects("backup-keys", "destination: "+bucket("new")) + credentialSecret("new", "current"), variable: "other",
			want: "this command uses the platform's Secret new",
		},
		"FromTheVariables": {inKit: "revoked", platform: "[]", variable: "current", want: "this command uses the credential in AWS_ACCESS_KEY_ID"},
		"AllRejected":      {inKit: "revoked", platform: "[]", variable: "other", want: "the kit's Secret old: cannot list objects in bucket backups"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("AWS_ACCESS_KEY_ID", tc.variable)
			t.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
			kit, c := &Kit{Items: parse(backupObjects("backup-keys", "destination: "+bucket("old")) + credentialSecret("old", tc.inKit))}, cluster(tc.platform)
			var out string
			err := Renewal{Platform: c, Say: func(line string) { out += line }}.Run(t.Context(), kit)
			if got := fmt.Sprint(out, err); !strings.Contains(got, tc.want) || (err != nil) != (name == "AllRejected") {
				t.Fatalf("got %q, want %q", got, tc.want)
			}
			if err != nil {
				return
			}
			must(Surviving(t.Context(), kit, c, ""))
			recoverInto(t, c, kit)
			wantAllBucketsReadable(t, c, 1)
		})
	}
}

// After a move between buckets, the lost platform and a new installation use the same Secret name for different buckets.
func TestAnEarlierBucketKeepsItsOwnCredential(t *testing.T) {
	first, second := guardedBucket(t, "first"), guardedBucket(t, "second")
	kit := &Kit{Items: parse(backupObjects("backup-keys", "destination: "+second("bucket-2")+", earlierDestinations: ["+first("bucket")+"]") +
		credentialSecret("bucket", "first") + credentialSecret("bucket-2", "second"))}
	c := cluster(backupObjects("backup-keys", "destination: "+second("bucket")) + credentialSecret("bucket", "second"))
	recoverInto(t, c, kit)
	wantAllBucketsReadable(t, c, 2)
	if out := recoverInto(t, c, kit); !strings.Contains(out, "default: exists\n") {
		t.Errorf("a second run reports a change of the config:\n%s", out)
	}
}

func TestADeletedEarlierBucketDoesNotBlockTheRecovery(t *testing.T) {
	deleted := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusNotFound)
		_, _ = io.WriteString(w, "<Error><Code>NoSuchBucket</Code></Error>")
	}))
	defer deleted.Close()
	earlier := fmt.Sprintf("earlierDestinations: [{endpoint: %q, bucket: deleted, credentialsSecretRef: {name: credential}}]", deleted.URL)
	kit, c := &Kit{Items: parse(backupObjects("backup-keys", "destination: "+newBucket(t)+", "+earlier))}, cluster("[]")
	var out string
	if err := (Renewal{Say: func(line string) { out += line }}).Run(t.Context(), kit); err != nil || !strings.Contains(out, "bucket deleted, an earlier destination") {
		t.Errorf("got %q and %v, want a line about the deleted bucket", out, err)
	}
	must(Surviving(t.Context(), kit, c, ""))
	recoverInto(t, c, kit)
	wantAllBucketsReadable(t, c, 1)
}
