package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
)

const loginTenant = "joiners"

type loginOptions struct {
	Rounds int `name:"login-rounds" default:"100" help:"How often each command runs with a token, and with a client certificate."`
}

// measure runs the same commands as the same member, alternating between a token and a client certificate.
func (o loginOptions) measure(ctx context.Context) (*figures.Login, error) {
	if o.Rounds < 1 {
		return nil, errors.New("cannot measure the login: give at least one round")
	}
	p, err := platform.Start(ctx, platform.Options{Name: "login", Providers: []string{platform.Provider}, Progress: func(line string) { say("%s", line) }})
	if err != nil {
		return nil, err
	}
	defer p.Stop() //nolint:errcheck // Anything still running exits with this process.
	token, certificate, err := signInTwice(ctx, p)
	if err != nil {
		return nil, err
	}
	l := &figures.Login{Rounds: o.Rounds}
	l.Circumstances, err = circumstances(ctx, p)
	if err != nil {
		return nil, err
	}
	namespace := "--namespace=tenant-" + loginTenant
	l.Plugin, err = o.inTurn(token, certificate, func(u harness.PluginUser) *exec.Cmd { return u.Command(ctx, "status", namespace) })
	if err != nil {
		return nil, err
	}
	l.Kubectl, err = o.inTurn(token, certificate, func(u harness.PluginUser) *exec.Cmd {
		return exec.CommandContext(ctx, p.Kubectl(), "--kubeconfig", u.Kubeconfig, "--cache-dir", p.Plane.Dir(), "get", "environments", namespace) //nolint:gosec // Ours.
	})
	l.Machine.LoadAtEnd = loadAverage()
	return l, err
}

// signInTwice returns a member who signed in with an invitation, and the same member with a client certificate.
func signInTwice(ctx context.Context, p *platform.Platform) (token, certificate harness.PluginUser, _ error) {
	admin, err := harness.Client(p.Plane.Config())
	if err != nil {
		return token, certificate, err
	}
	if err := errors.Join(p.StartLogin(ctx), makeTenant(ctx, admin, loginTenant)); err != nil {
		return token, certificate, err
	}
	token, err = signInByInvitation(ctx, p, "--tenant", loginTenant)
	if err != nil {
		return token, certificate, err
	}
	certificate, err = harness.NewPluginUser(ctx, p.Plane, "login:ada")
	return token, certificate, err
}

// signInByInvitation invites the user ada with the given flags, signs her in, and waits until her role is effective.
func signInByInvitation(ctx context.Context, p *platform.Platform, flags ...string) (harness.PluginUser, error) {
	operator, err := harness.NewPluginUser(ctx, p.Plane, "operator", "steading:operators")
	if err != nil {
		return harness.PluginUser{}, err
	}
	invite := operator.Command(ctx, append([]string{"invite", "ada"}, flags...)...)
	invite.Stderr = os.Stderr
	link, err := invite.Output()
	if err != nil {
		return harness.PluginUser{}, fmt.Errorf("cannot invite: %w", err)
	}
	ada := harness.PluginUser{Program: operator.Program, Kubeconfig: operator.Kubeconfig + ".ada"}
	if out, err := ada.Command(ctx, "login", strings.TrimSpace(string(link))).CombinedOutput(); err != nil {
		return ada, fmt.Errorf("cannot sign in: %w: %s", err, out)
	}
	return ada, eventually(ctx, "the user's role", func(ctx context.Context) (bool, error) {
		return ada.Command(ctx, "status").Run() == nil, nil
	})
}

// inTurn times a command for both users, and swaps their order in each round. The first round only warms up.
func (o loginOptions) inTurn(token, certificate harness.PluginUser, command func(harness.PluginUser) *exec.Cmd) (figures.Latency, error) {
	took := map[harness.PluginUser][]time.Duration{}
	users := []harness.PluginUser{token, certificate}
	for round := range o.Rounds + 1 {
		for _, u := range users {
			cmd, began := command(u), time.Now()
			if out, err := cmd.CombinedOutput(); err != nil {
				return figures.Latency{}, fmt.Errorf("%s: %w: %s", cmd, err, out)
			}
			if round > 0 {
				took[u] = append(took[u], time.Since(began))
			}
		}
		users[0], users[1] = users[1], users[0]
	}
	return figures.LatencyOf(0, took[token], took[certificate]), nil
}
