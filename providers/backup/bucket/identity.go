package bucket

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/steading-dev/steading/providers/backup/httptransport"
)

const (
	identityTimeout = 20 * time.Second
	// credentialRetryInterval is the minimum interval between two requests for a credential.
	credentialRetryInterval = 30 * time.Second
)

var errNoIdentity = errors.New("podIdentity is set, but no cloud identity was found: give provider-backup's ServiceAccount a role and restart its pods; " +
	"outside a pod, set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")

// An identity fetches credentials as configured by the standard AWS environment variables. Unlike the AWS default credential chain, it
// never queries the node's metadata service, because the node's role is not the provider's. The Credentials that wrap it serialize its
// calls.
type identity struct {
	region string
	// store is the transport that trusts the S3 server's CA. public is the transport that trusts the system's CAs.
	store, public http.RoundTripper

	current credentials.Value
	renewAt time.Time
}

// IsExpired reports whether half of the credential's lifetime has passed. Presigned URLs expire with their credential, and running steps
// need time to get new URLs.
func (i *identity) IsExpired() bool { return !time.Now().Before(i.renewAt) }

// Retrieve fetches a new credential. If that fails, it returns the current credential for as long as that is valid.
func (i *identity) Retrieve() (credentials.Value, error) {
	next, err := i.fetch()
	switch {
	case err == nil:
		next.SignerType = credentials.SignatureV4
		i.current, i.renewAt = next, time.Now().Add(time.Until(next.Expiration)/2)
	case time.Now().Before(i.current.Expiration):
		i.renewAt = time.Now().Add(min(credentialRetryInterval, time.Until(i.current.Expiration)))
	default:
		return credentials.Value{}, fmt.Errorf("cannot get a credential for the bucket: %w", httptransport.WithoutURL(err))
	}
	return i.current, nil
}

// RetrieveWithCredContext calls Retrieve, and ignores the context.
func (i *identity) RetrieveWithCredContext(*credentials.CredContext) (credentials.Value, error) {
	return i.Retrieve()
}

func (i *identity) fetch() (credentials.Value, error) {
	switch {
	case os.Getenv("AWS_ACCESS_KEY_ID") != "":
		return credentials.Value{
			AccessKeyID: os.Getenv("AWS_ACCESS_KEY_ID"), SecretAccessKey: os.Getenv("AWS_SECRET_ACCESS_KEY"),
			SessionToken: os.Getenv("AWS_SESSION_TOKEN"), Expiration: time.Now().Add(time.Hour),
		}, nil
	case os.Getenv("AWS_WEB_IDENTITY_TOKEN_FILE") != "":
		return i.assumeRole()
	case os.Getenv("AWS_CONTAINER_CREDENTIALS_FULL_URI") != "":
		return fetchFromAgent()
	default:
		return credentials.Value{}, errNoIdentity
	}
}

// assumeRole exchanges the ServiceAccount's token for a role's credential, as IRSA does.
func (i *identity) assumeRole() (credentials.Value, error) {
	token, err := tokenIn("AWS_WEB_IDENTITY_TOKEN_FILE")
	if err != nil {
		return credentials.Value{}, err
	}
	endpoint, transport := os.Getenv("AWS_ENDPOINT_URL_STS"), i.store
	if endpoint == "" {
		endpoint, transport = stsIn(cmp.Or(os.Getenv("AWS_REGION"), i.region)), i.public
	}
	sts := &credentials.STSWebIdentity{
		Client: &http.Client{Transport: transport, Timeout: identityTimeout}, STSEndpoint: endpoint, RoleARN: os.Getenv("AWS_ROLE_ARN"),
		GetWebIDTokenExpiry: func() (*credentials.WebIdentityToken, error) { return &credentials.WebIdentityToken{Token: token}, nil },
	}
	value, err := sts.Retrieve()
	if refused, ok := errors.AsType[credentials.ErrorResponse](err); ok {
		return value, fmt.Errorf("STS returned %.60s: check that the role trusts provider-backup's ServiceAccount", refused.STSError.Code)
	}
	return value, err
}

func stsIn(region string) string {
	if strings.HasPrefix(region, "cn-") {
		return "https://sts." + region + ".amazonaws.com.cn"
	}
	return "https://sts." + region + ".amazonaws.com"
}

// fetchFromAgent requests a credential from the EKS Pod Identity agent. The agent runs on the node, so no proxy is used.
func fetchFromAgent() (value credentials.Value, _ error) {
	token, err := tokenIn("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE")
	if err != nil {
		return value, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), identityTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, os.Getenv("AWS_CONTAINER_CREDENTIALS_FULL_URI"), http.NoBody) //nolint:gosec // The operator's variable.
	if err != nil {
		return value, err
	}
	request.Header.Set("Authorization", token)
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		return value, errors.New("the pod identity agent does not respond: check that it is running, and that a network policy lets provider-backup reach it")
	}
	defer func() { _ = response.Body.Close() }()
	var answer struct {
		AccessKeyID     string    `json:"AccessKeyId"`
		SecretAccessKey string    `json:"SecretAccessKey"`
		Token           string    `json:"Token"`
		Expiration      time.Time `json:"Expiration"`
	}
	if json.NewDecoder(io.LimitReader(response.Body, 64<<10)).Decode(&answer) != nil || answer.AccessKeyID == "" {
		return value, fmt.Errorf("the pod identity agent returned status %d and no credential: check the ServiceAccount's pod identity association", response.StatusCode)
	}
	return credentials.Value{
		AccessKeyID: answer.AccessKeyID, SecretAccessKey: answer.SecretAccessKey, SessionToken: answer.Token, Expiration: answer.Expiration,
	}, nil
}

// tokenIn reads the token file that an environment variable names. The kubelet replaces the file before the token expires.
func tokenIn(variable string) (string, error) {
	token, err := os.ReadFile(os.Getenv(variable)) //nolint:gosec // The operator's variable.
	if err != nil {
		return "", fmt.Errorf("cannot read the token that %s names: %w", variable, err)
	}
	return strings.TrimSpace(string(token)), nil
}
