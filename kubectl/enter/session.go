package enter

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"sync"
	"sync/atomic"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/client"
)

const (
	// directTimeout is how long a Context's cluster may take to answer before the relay is used.
	directTimeout = 5 * time.Second
	// renewal is when a token of ten minutes is replaced. It goes by this computer's clock, which may differ from the cluster's.
	renewal = 5 * time.Minute
)

// A session is a login to an environment's namespace, by tokens that it renews.
type session struct {
	visit *visit
	// server has no credential.
	server  *rest.Config
	relayed bool

	mu      sync.Mutex
	bearer  string
	renewAt time.Time
	// refused is set once the cluster has refused the token. The platform revokes all tokens when somebody loses access.
	refused atomic.Bool
}

// mayExec reports whether the caller's own login opens the environment's pods. An operator's need not.
func (v *visit) mayExec(ctx context.Context) (bool, error) {
	review := &authorizationv1.SelfSubjectAccessReview{
		TypeMeta: metav1.TypeMeta{APIVersion: authorizationv1.SchemeGroupVersion.String(), Kind: "SelfSubjectAccessReview"},
		Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &authorizationv1.ResourceAttributes{
			Verb: "create", Resource: "pods", Subresource: "exec", Namespace: v.namespace(),
		}},
	}
	err := v.platform.Create(ctx, client.Ref{Resource: authorizationv1.SchemeGroupVersion.WithResource("selfsubjectaccessreviews")}, review)
	return review.Status.Allowed, err
}

// logIn gets a token, and finds a way to its cluster. A relayed session ends with ctx.
func (v *visit) logIn(ctx context.Context) (*session, error) {
	t, err := v.token(ctx)
	if err != nil {
		return nil, err
	}
	s := &session{visit: v}
	s.use(t)
	if t.Server == "" {
		own, err := v.platform.Config()
		if err != nil {
			return nil, err
		}
		s.server = rest.AnonymousClientConfig(own)
		if err = s.check(ctx, patience); kerrors.IsUnauthorized(err) {
			err = fmt.Errorf("%s refuses the tokens of service accounts, as proxies like Rancher's do: ask the platform's operator to turn on "+
				"JWT Authentication for the cluster, or use a kubeconfig with the API server's own address: %w", own.Host, err)
		}
		return s, err
	}
	s.server = &rest.Config{Host: t.Server, TLSClientConfig: rest.TLSClientConfig{CAData: []byte(t.CABundle)}}
	if !v.relay {
		err := s.check(ctx, directTimeout)
		if answered := errors.As(err, new(*kerrors.StatusError)); err == nil || answered || ctx.Err() != nil {
			return s, err
		}
		v.say("%s cannot be reached from here, so the platform relays.", t.Server)
	}
	if err := s.useRelay(ctx); err != nil {
		return nil, err
	}
	return s, s.check(ctx, patience)
}

func (s *session) use(t token) {
	s.refused.Store(false)
	s.bearer, s.renewAt = t.bearer, time.Now().Add(renewal).Round(0) // The wall clock also counts a laptop's sleep.
}

// caller returns a client with a token that is good for some minutes.
func (s *session) caller(ctx context.Context) (*client.Client, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.refused.Load() || time.Now().After(s.renewAt) {
		t, err := s.visit.renewedToken(ctx, string(s.visit.env.UID))
		if err != nil {
			return nil, err
		}
		s.use(t)
	}
	cfg := rest.CopyConfig(s.server)
	cfg.BearerToken = s.bearer
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper { return notingRefusals{next, &s.refused} })
	return client.For(cfg, s.visit.namespace()), nil
}

type notingRefusals struct {
	next    http.RoundTripper
	refused *atomic.Bool
}

func (n notingRefusals) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := n.next.RoundTrip(r)
	if err == nil && response.StatusCode == http.StatusUnauthorized {
		n.refused.Store(true)
	}
	return response, err
}

// renewedToken refuses a later environment of the same name, whose token would be sent to the cluster of the first.
func (v *visit) renewedToken(ctx context.Context, uid string) (token, error) {
	now, err := client.Get[metav1.PartialObjectMetadata](ctx, v.platform, client.Ref{Resource: client.Environments, Namespace: v.env.Namespace, Name: v.env.Name})
	if err != nil {
		return token{}, err
	}
	if string(now.UID) != uid {
		return token{}, fmt.Errorf("environment %s was deleted and created again: connect to the new one", v.env.Name)
	}
	return v.token(ctx)
}

// check waits until the cluster accepts the token. It learns of a new account and its binding a moment late.
func (s *session) check(ctx context.Context, timeout time.Duration) error {
	c, err := s.caller(ctx)
	if err != nil {
		return err
	}
	defer s.refused.Store(false)
	_ = client.Poll(ctx, 15*time.Second, func() (bool, error) { // The last answer says more than a timeout.
		ctx, cancel := context.WithTimeout(ctx, timeout)
		defer cancel()
		_, err = client.Get[corev1.ServiceAccount](ctx, c, client.Ref{
			Resource: corev1.SchemeGroupVersion.WithResource("serviceaccounts"), Namespace: s.visit.namespace(), Name: names.Visitor,
		})
		return !kerrors.IsForbidden(err) && !kerrors.IsUnauthorized(err), nil
	})
	return err
}

// useRelay points the session at a local port that leads to the cluster. TLS still ends at the cluster.
func (s *session) useRelay(ctx context.Context) error {
	v := s.visit
	server, err := url.Parse(s.server.Host)
	if err != nil {
		return err
	}
	r := v.relayTo(names.ClusterRelay, "contexts/"+v.env.Status.Context.Name)
	if err := r.await(ctx); err != nil {
		return err
	}
	l, err := listen(ctx, 0)
	if err != nil {
		return err
	}
	go func() {
		if err := v.forward(ctx, l, r.carrier(nil)); err != nil {
			v.say("The relay has ended: %v", err)
		}
	}()
	s.server.Host, s.server.ServerName, s.relayed = "https://"+l.Addr().String(), server.Hostname(), true
	return nil
}
