package login

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/credential"
)

// endTimeout limits how long a CI job takes to sign out, because a runner kills a canceled job within seconds.
const endTimeout = 5 * time.Second

// A Job holds the session of a CI job, which lasts as long as the CLI process. It writes neither a kubeconfig nor a session file.
type Job struct {
	Caller *client.Client
	// Login is the URL of the login service.
	Login   string
	session *credential.Memory
}

// BeginJob signs in with the link of an invitation. The caller has to call [Job.End]. Warnings go to stderr.
func BeginJob(ctx context.Context, link string, stderr io.Writer) (*Job, error) {
	to, err := parseAddress(link)
	if err != nil {
		return nil, err
	}
	if to.invitation == "" {
		return nil, errors.New(Variable + " has no invitation: set it to the link that kubectl steading invite --ci prints")
	}
	login, platform, err := find(ctx, to.logins)
	if err != nil {
		return nil, err
	}
	answer, err := credential.Post(ctx, login, signinproto.BeginPath, signinproto.Request{Invitation: to.invitation})
	if err != nil {
		return nil, err
	}
	printWarning(stderr, answer)
	session := credential.InMemory(login, answer)
	j := &Job{Caller: client.SignedIn(platform, session.Grant), Login: login, session: session}
	awaitRoles(ctx, j.Caller, answer.Tenants)
	return j, nil
}

// End revokes the job's session, even if ctx is canceled.
func (j *Job) End(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), endTimeout)
	defer cancel()
	if err := j.session.Revoke(ctx); err != nil && !errors.As(err, new(signinproto.RefusedError)) {
		return fmt.Errorf("cannot sign out, but no copy of the session remains on this runner: %w", err)
	}
	return nil
}
