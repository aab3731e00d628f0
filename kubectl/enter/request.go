package enter

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"filippo.io/age"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

const (
	// patience outlasts a change of a provider's leader.
	patience = time.Minute
	// pushTimeout is when the provider gives a push up.
	pushTimeout = 30 * time.Minute
)

var accessRequests = schema.GroupVersionResource{Group: "runtime.steading.dev", Version: "v1alpha1", Resource: "accessrequests"}

// An accessRequest repeats the kind of apis/runtime, whose imports would add 15 MB to the plugin.
type accessRequest struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`

	Spec   requestSpec   `json:"spec"`
	Status requestStatus `json:"status,omitzero"`
}

type requestSpec struct {
	Environment string              `json:"environment,omitempty"`
	Workload    string              `json:"workload,omitempty"`
	Type        string              `json:"type"`
	Recipient   string              `json:"recipient,omitempty"`
	Ticket      *ticketRequest      `json:"ticket,omitempty"`
	Image       *ImageRequest       `json:"image,omitempty"`
	Log         *logRequest         `json:"log,omitempty"`
	Requester   *steading.Requester `json:"requester,omitempty"`
	Session     string              `json:"session,omitempty"`
}

type requestStatus struct {
	Token   *token      `json:"token"`
	Relay   string      `json:"relay"`
	Image   *BuiltImage `json:"image"`
	Log     *logExcerpt `json:"log"`
	Refusal string      `json:"refusal"`
}

// A token opens the environment's namespace.
type token struct {
	Ciphertext []byte      `json:"ciphertext"`
	Server     string      `json:"server"`
	CABundle   string      `json:"caBundle"`
	ExpiresAt  metav1.Time `json:"expiresAt"`

	bearer string
}

func (v *visit) token(ctx context.Context) (token, error) {
	return v.secret(ctx, requestSpec{Type: "Token"})
}

// secret requests a token or a ticket.
func (v *visit) secret(ctx context.Context, spec requestSpec) (token, error) {
	answer, decrypt, err := v.requestEncrypted(ctx, spec)
	if err != nil {
		return token{}, err
	}
	if answer.Token == nil {
		return token{}, errors.New("the platform's answer has no token")
	}
	bearer, err := decrypt(answer.Token.Ciphertext)
	answer.Token.bearer = string(bearer)
	return *answer.Token, err
}

// requestEncrypted requests an encrypted answer. Its key exists only in this process, so others who read the request learn nothing.
func (v *visit) requestEncrypted(ctx context.Context, spec requestSpec) (_ *requestStatus, decrypt func([]byte) ([]byte, error), _ error) {
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return nil, nil, err
	}
	spec.Recipient = key.Recipient().String()
	answer, err := v.request(ctx, spec)
	return answer, func(ciphertext []byte) ([]byte, error) {
		plain, err := age.Decrypt(bytes.NewReader(ciphertext), key)
		if err != nil {
			return nil, fmt.Errorf("cannot decrypt the platform's answer: %w", err)
		}
		return io.ReadAll(plain)
	}, err
}

func (v *visit) request(ctx context.Context, spec requestSpec) (*requestStatus, error) {
	spec.Environment = v.env.Name
	return requestAccess(ctx, v.platform, v.env.Namespace, "environment "+v.env.Name, spec)
}

// requestAccess creates an AccessRequest and waits for its answer. It leaves only one that keeps a relay registered.
func requestAccess(ctx context.Context, c *client.Client, namespace, subject string, spec requestSpec) (*requestStatus, error) {
	spec.Session = c.Session(ctx)
	q := &accessRequest{
		TypeMeta:   metav1.TypeMeta{APIVersion: accessRequests.GroupVersion().String(), Kind: "AccessRequest"},
		ObjectMeta: metav1.ObjectMeta{GenerateName: cmp.Or(spec.Environment, "workload") + "-"},
		Spec:       spec,
	}
	ref := client.Ref{Resource: accessRequests, Namespace: namespace}
	var err error
	_ = client.Poll(ctx, patience, func() (bool, error) { // The last answer says more than a timeout.
		err = c.AsMember(ctx, ref.Namespace, func(who *steading.Requester) error {
			q.Spec.Requester = who
			return c.Create(ctx, ref, q)
		})
		return !client.QuotaIsBusy(err), nil
	})
	if err != nil {
		return nil, fmt.Errorf("cannot ask for access to %s: %w", subject, err)
	}
	ref.Name = q.Name
	timeout := patience
	if spec.Image != nil && spec.Image.Digest != "" {
		timeout += pushTimeout
	}
	err = client.Poll(ctx, timeout, func() (_ bool, err error) {
		q, err = client.Get[accessRequest](ctx, c, ref)
		return err == nil && q.Status != requestStatus{}, err
	})
	if err != nil || q.Status.Relay == "" {
		withdraw(ctx, c, ref)
	}
	switch {
	case errors.Is(err, client.ErrTimeout):
		return nil, fmt.Errorf("provider-runtime did not answer within %s: ask the platform's operator whether it runs", timeout)
	case err != nil:
		return nil, err
	case q.Status.Refusal != "" && spec.Image != nil:
		return nil, fmt.Errorf("builder %s: %s", spec.Environment, q.Status.Refusal)
	case q.Status.Refusal != "" && spec.Log != nil:
		return nil, fmt.Errorf("cannot read the log of %s: %s", subject, q.Status.Refusal)
	case q.Status.Refusal != "":
		return nil, fmt.Errorf("no access to %s: %s", subject, q.Status.Refusal)
	}
	return &q.Status, nil
}

// withdraw deletes a request, also after an interrupt, since that ends a push.
func withdraw(ctx context.Context, c *client.Client, ref client.Ref) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
	defer cancel()
	_ = c.Delete(ctx, ref) // The provider deletes it otherwise.
}
