package serverpoll

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/source"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// idle is how long an unused session and its token are retained.
const idle = 10 * time.Minute

// Options configures [Servers].
type Options struct {
	// Reader reads the ClusterProviderConfig. It may be a cache.
	Reader client.Client
	// Uncached reads Secrets.
	Uncached client.Reader
	// ControlPlane is the API server's address, which pools may not use as their server.
	ControlPlane string
	Clock        clock.WithTicker
	Log          logging.Logger
}

// Servers holds all sessions. Add it to the manager, which runs their polls.
type Servers struct {
	o         Options
	pools     framework.Trigger
	instances framework.Trigger
	begun     startQueue

	mu       sync.Mutex
	sessions map[string]*Session
	// budgets holds the tenants' budgets, by namespace.
	budgets map[string]*api.Budget
	// tokens holds the last token that was read from each Secret. proven holds the last token of each Secret with which a poll succeeded.
	tokens, proven map[tokenRef]string
	// tracks maps each instance to the session that tracks it.
	tracks map[client.ObjectKey]*Session
}

// New returns Servers without sessions.
func New(o Options) *Servers {
	return &Servers{
		o: o, begun: startQueue{some: make(chan struct{}, 1)},
		sessions: map[string]*Session{}, budgets: map[string]*api.Budget{}, tokens: map[tokenRef]string{}, proven: map[tokenRef]string{}, tracks: map[client.ObjectKey]*Session{},
	}
}

// Pools is a source that enqueues Runners after a poll.
func (s *Servers) Pools() source.Source { return &s.pools }

// Instances is a source that enqueues the RunnerInstances that a poll affects.
func (s *Servers) Instances() source.Source { return &s.instances }

// Session returns a session for the token in a Secret of the namespace. It prefers the last token that worked, and then the last token that
// was read. Runners can therefore be deregistered even after the Secret is deleted or given a bad token. The error may be an
// [UnusableError].
func (s *Servers) Session(ctx context.Context, f steading.Forge, namespace string) (*Session, error) {
	return s.remembered(ctx, f, namespace, s.proven, s.tokens)
}

// Latest is like Session, but uses the last token read even if it never worked.
func (s *Servers) Latest(ctx context.Context, f steading.Forge, namespace string) (*Session, error) {
	return s.remembered(ctx, f, namespace, s.tokens)
}

// remembered returns a session with the token from the first of the given maps that contains one. If none does, it reads the Secret.
func (s *Servers) remembered(ctx context.Context, f steading.Forge, namespace string, tokens ...map[tokenRef]string) (*Session, error) {
	for _, all := range tokens {
		s.mu.Lock()
		token, ok := all[refOf(f, namespace)]
		s.mu.Unlock()
		if ok {
			return s.session(ctx, f, namespace, token)
		}
	}
	return s.Current(ctx, f, namespace)
}

// Current is like Session, but always reads the Secret.
func (s *Servers) Current(ctx context.Context, f steading.Forge, namespace string) (*Session, error) {
	token, err := readToken(ctx, s.o.Uncached, refOf(f, namespace))
	if err != nil {
		return nil, err
	}
	session, err := s.session(ctx, f, namespace, token)
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	s.tokens[refOf(f, namespace)] = token
	s.mu.Unlock()
	// Another pool's poll may already have shown that the token works. Record that now, because this pool may create runners before the
	// next poll.
	if _, polled := session.Listing(); polled {
		s.prove(session)
	}
	return session, nil
}

// prove records that a poll succeeded with the session's token.
func (s *Servers) prove(one *Session) {
	refs := one.tokenRefs()
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range refs {
		if s.tokens[r] == one.token { // The Secret's token has not changed since the poll began.
			s.proven[r] = one.token
		}
	}
}

// session finds or creates the session for a token.
func (s *Servers) session(ctx context.Context, f steading.Forge, namespace, token string) (*Session, error) {
	policy, err := s.policy(ctx, f.Kind)
	if err != nil {
		return nil, err
	}
	scope, err := scopeOf(f)
	if err != nil {
		return nil, err
	}
	key := keyOf(f, token, policy)
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.o.Clock.Now()
	s.collect(now)
	have := s.sessions[key]
	if have == nil {
		if s.budgets[namespace] == nil {
			s.budgets[namespace] = &api.Budget{}
		}
		d := newDialer(f.URL, policy)
		c, err := api.New(api.Config{Kind: f.Kind, URL: f.URL, Token: token, Scope: scope, CA: f.CABundle, Dial: d.dial, Observe: observe})
		if err != nil {
			return nil, problem(ReasonOf(err), "%s: %s", f.Kind.Field(), err)
		}
		have = newSession(s, key, urlOf(f.URL), c, d, s.budgets[namespace])
		have.token = token
		s.sessions[key] = have
	}
	have.use(refOf(f, namespace), now)
	return have, nil
}

// collect drops idle sessions and their tokens. The caller holds the lock.
func (s *Servers) collect(now time.Time) {
	for key, have := range s.sessions {
		refs, ok := have.idle(now)
		if !ok {
			continue
		}
		delete(s.sessions, key)
		have.client.Close()
		for _, r := range refs {
			for _, all := range []map[tokenRef]string{s.tokens, s.proven} {
				if all[r] == have.token {
					delete(all, r)
				}
			}
		}
	}
}

func (s *Servers) policy(ctx context.Context, kind steading.ForgeKind) (addressfilter.Policy, error) {
	p := addressfilter.Policy{What: "server for runners", Setting: kind.Field() + ".url", AllowedBy: allowedBy}
	config, err := framework.ConfigOf[forgejov1.ProviderConfigSpec](ctx, s.o.Reader, &forgejov1.Runner{}) // All pools use the default config.
	if client.IgnoreNotFound(err) != nil {
		return p, err
	}
	p.Allowed, err = addressfilter.ParseAllowed(allowedBy, config.AllowedServers)
	if err != nil {
		return p, err
	}
	p.ControlPlane, err = addressfilter.Of(ctx, s.o.ControlPlane)
	return p, err
}

// keyOf hashes everything that distinguishes two sessions.
func keyOf(f steading.Forge, token string, p addressfilter.Policy) string {
	h := sha256.New()
	for _, part := range []string{string(f.Kind), urlOf(f.URL), scopeKey(f.Scope), token, string(f.CABundle), p.Key()} {
		_, _ = fmt.Fprintf(h, "%d:%s", len(part), part)
	}
	return hex.EncodeToString(h.Sum(nil))
}

// Same reports whether a and b name the same server and scope.
func Same(a, b steading.Forge) bool {
	return a.Kind == b.Kind && urlOf(a.URL) == urlOf(b.URL) && scopeKey(a.Scope) == scopeKey(b.Scope)
}

// urlOf normalizes a server's URL. The path stays case-sensitive.
func urlOf(raw string) string {
	if u, err := url.Parse(raw); err == nil {
		u.Scheme, u.Host = strings.ToLower(u.Scheme), strings.ToLower(u.Host)
		u.Host = strings.TrimSuffix(u.Host, map[string]string{"http": ":80", "https": ":443"}[u.Scheme])
		u.Host = strings.TrimSuffix(strings.Replace(u.Host, ".:", ":", 1), ".")
		raw = u.String()
	}
	return strings.TrimRight(raw, "/")
}

// scopeKey normalizes a scope. Servers ignore the case of names.
func scopeKey(s steading.ForgejoScope) string {
	return strings.ToLower(fmt.Sprintf("%t/%s/%t/%s", s.Instance != nil, s.Organization, s.User != nil, s.Repository))
}

func scopeOf(f steading.Forge) (api.Scope, error) {
	s := f.Scope
	switch {
	case s.Instance != nil:
		return api.Instance(), nil
	case s.User != nil:
		return api.User(), nil
	case s.Organization != "":
		return api.Organization(s.Organization), nil
	}
	owner, name, ok := strings.Cut(s.Repository, "/")
	if !ok {
		return api.Scope{}, problem(steading.ReasonWrongAnswer, `%s.scope is empty: set one of the fields "instance", "organization", "user" or "repository"`, f.Kind.Field())
	}
	return api.Repository(owner, name), nil
}

// Start runs the sessions' poll loops until ctx is done.
func (s *Servers) Start(ctx context.Context) error {
	var running sync.WaitGroup
	defer running.Wait()
	for {
		for _, one := range s.begun.take() {
			polling, stop := context.WithCancel(ctx)
			running.Go(func() { one.watch(polling) })
			running.Go(func() {
				defer stop()
				one.run(ctx)
			})
		}
		select {
		case <-ctx.Done():
			return nil
		case <-s.begun.some:
		}
	}
}

// startQueue holds the sessions whose poll loop has to be started.
type startQueue struct {
	// some signals that the queue is not empty.
	some chan struct{}

	mu  sync.Mutex
	all []*Session
}

func (b *startQueue) add(s *Session) {
	b.mu.Lock()
	b.all = append(b.all, s)
	b.mu.Unlock()
	select {
	case b.some <- struct{}{}:
	default: // A signal is already pending.
	}
}

func (b *startQueue) take() []*Session {
	b.mu.Lock()
	defer b.mu.Unlock()
	all := b.all
	b.all = nil
	return all
}

// moved records which session tracks a RunnerInstance. It returns the previous session if that is a different one, and nil otherwise.
func (s *Servers) moved(instance client.ObjectKey, to *Session) *Session {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := s.tracks[instance]
	if to == nil {
		delete(s.tracks, instance)
	} else {
		s.tracks[instance] = to
	}
	if before == to {
		return nil
	}
	return before
}

// Untrack stops tracking an instance's registration.
func (s *Servers) Untrack(instance client.ObjectKey) {
	if before := s.moved(instance, nil); before != nil {
		before.untrack(instance)
	}
}
