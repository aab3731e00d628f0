package api

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"
)

// Version returns the server's version, even an unsupported one.
func (c *Client) Version(ctx context.Context) (Version, error) {
	var v Version
	err := c.do(ctx, call{operation: OperationVersion, method: http.MethodGet, path: "/version", want: http.StatusOK, decode: func(body []byte) error {
		return decodeVersion(body, &v)
	}})
	if err != nil {
		return Version{}, fmt.Errorf("cannot read the version of %s at %s: %w", c.forge, c.server(), c.locate(ctx, settle(err)))
	}
	return v, nil
}

// Supports returns [ErrUnsupported], with a remedy, unless the version provides the API that the client uses.
func (c *Client) Supports(v Version) error { return c.forge.supports(v) }

// User returns the ID of the token's user in the user scope. In other scopes it returns zero without a request.
func (c *Client) User(ctx context.Context) (int64, error) {
	if c.scope.group != user {
		return 0, nil
	}
	var id int64
	err := c.do(ctx, call{operation: OperationUser, method: http.MethodGet, path: "/user", want: http.StatusOK, decode: func(body []byte) error {
		return decodeUser(body, &id)
	}})
	if err != nil {
		return 0, c.wrap("read the ID", c.locate(ctx, settle(err)))
	}
	return id, nil
}

// Queue lists the scope's waiting and running jobs, and reports whether the list is complete. Any user can flood the queue, so if it is too
// long to read, Queue falls back to listing only the jobs that match labels, as [Client.Jobs] does.
func (c *Client) Queue(ctx context.Context, labels []string, a *Account) (jobs []Job, all bool, err error) {
	before := a.held
	if jobs, all, err = c.Jobs(ctx, nil, a); all || err != nil {
		return jobs, all, err
	}
	a.backTo(before)
	jobs, _, err = c.Jobs(ctx, labels, a)
	return jobs, false, err
}

// Jobs lists the scope's waiting and running jobs whose labels are all among labels. If labels is nil, every job matches. If it is empty,
// only jobs without labels match. If the list is too long to read, Jobs returns the first jobs, and all is false.
func (c *Client) Jobs(ctx context.Context, labels []string, a *Account) (jobs []Job, all bool, err error) {
	jobs, err = c.forge.jobs(ctx, c, labels, a)
	switch {
	case errors.Is(err, errTooLong):
		return jobs, false, nil
	case err != nil:
		return nil, false, c.wrap("list the jobs", c.explain(ctx, err))
	default:
		return jobs, true, nil
	}
}

// Runner reads one registration, which may belong to a wider scope. It returns [ErrGone] only if the API reports that the runner does not
// exist, while the scope does.
func (c *Client) Runner(ctx context.Context, id int64) (Runner, error) {
	doing := fmt.Sprintf("read runner %d", id)
	var r Runner
	err := c.do(ctx, call{operation: OperationRunner, method: http.MethodGet, path: c.runner(id), want: http.StatusOK, decode: func(body []byte) (err error) {
		r, err = c.forge.decodeRunner(body)
		return err
	}})
	switch {
	case err == nil && r.ID != id:
		return Runner{}, c.wrap(doing, failed(ErrNotForgejo, "the server returned runner %d instead", r.ID))
	case err == nil:
		return r, nil
	case !errors.Is(err, errAbsent):
		return Runner{}, c.wrap(doing, c.explain(ctx, err))
	}
	// A missing organization or repository gives the same 404, so check that the scope exists by listing its runners. Request a page past
	// the end, which is empty regardless of what other users have registered.
	if _, err := c.page(ctx, math.MaxInt32, 1, new(Budget).Open()); err != nil {
		return Runner{}, c.wrap(doing, c.explain(ctx, err))
	}
	return Runner{}, c.wrap(doing, ErrGone)
}

// Register registers an ephemeral runner. The name must not be empty. On Gitea, the description is stored only if it is a mark from
// names.RegistrationMark. The caller should read the runner back, because a server may ignore the ephemeral flag. After an error, the
// registration may still exist.
func (c *Client) Register(ctx context.Context, name, description string) (Registration, error) {
	r, err := c.forge.register(ctx, c, name, description)
	if err != nil {
		return Registration{}, c.wrap("register runner "+name, c.explain(ctx, err))
	}
	return r, nil
}

// Deregister deletes a registration. It succeeds if the scope has no such runner.
func (c *Client) Deregister(ctx context.Context, id int64) error {
	err := c.do(ctx, call{operation: OperationDeregister, method: http.MethodDelete, path: c.runner(id), want: http.StatusNoContent})
	if err == nil || errors.Is(err, errAbsent) {
		return nil
	}
	return c.wrap(fmt.Sprintf("deregister runner %d", id), c.explain(ctx, err))
}

func (c *Client) runner(id int64) string {
	return c.scope.runners() + "/" + strconv.FormatInt(id, 10)
}

func (c *Client) wrap(doing string, err error) error {
	return fmt.Errorf("cannot %s of %s at %s: %w", doing, c.scope, c.server(), err)
}

// server returns the server's URL for messages.
func (c *Client) server() string { return strings.TrimSuffix(c.base, "/api/v1") }

// explain refines a 404 or an unreadable response from a runner endpoint. It queries the server's version, because either symptom can be
// caused by a server that is too old, or by Gitea where Forgejo is configured (or the reverse).
func (c *Client) explain(ctx context.Context, err error) error {
	if !errors.Is(err, errAbsent) && !errors.Is(err, errAnyRoute) && !errors.Is(err, ErrNotForgejo) {
		return err
	}
	v, unknown := c.Version(ctx)
	if located, ok := errors.AsType[*failure](unknown); ok && errors.Is(located, errBelowServer) {
		return located
	}
	switch {
	case unknown == nil && c.Supports(v) != nil:
		return c.Supports(v)
	case errors.Is(err, errAbsent) && unknown != nil:
		// Without the version, the 404 does not prove that the scope is gone.
		return failed(ErrUnavailable, "the server reports that %s does not exist, but the server's version cannot be read to rule out an unsupported API", c.scope)
	case errors.Is(err, errAbsent) && c.scope.group == repository:
		return failed(ErrScopeGone, "%s does not exist, is not visible to the token's user, or has Actions disabled in its settings", c.scope)
	case errors.Is(err, errAbsent) && c.scope.mayBeAbsent():
		return failed(ErrScopeGone, "%s does not exist, or is not visible to the token's user", c.scope)
	default:
		return settle(err)
	}
}

// settle turns an unexplained 404 or 405 into ErrNotForgejo.
func settle(err error) error {
	if errors.Is(err, errAbsent) || errors.Is(err, errAnyRoute) {
		return failed(ErrNotForgejo, "%s", err)
	}
	return err
}
