// Package testlogin runs the platform's login service for end-to-end tests, and signs users in as real users would: with an invitation, or
// through an identity provider.
package testlogin

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate"
	"github.com/steading-dev/steading/gate/login"
	"github.com/steading-dev/steading/gate/webui/hosting"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
)

var suite = harness.Current

// A Login is a login service that runs with the permissions of its ServiceAccount, against an API server that trusts no identity provider.
type Login struct {
	gate.Login
	URL string
	// Operator is the user who creates invitations.
	Operator harness.PluginUser

	// stop ends the running service, and returns its error.
	stop func() error
	cuts atomic.Int64
}

// New returns a login service that is not started yet. The test must put its URL into the platform's settings.
func New(t *testing.T) *Login {
	t.Helper()
	check(t, suite.AllowLogin(t.Context()))
	config, err := suite.Plane.ConfigFor("system:serviceaccount:" + names.SystemNamespace + ":" + platform.LoginAccount)
	check(t, err)
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	check(t, err)
	l := &Login{
		URL: "http://" + strings.Replace(listener.Addr().String(), "127.0.0.1", "login.localhost", 1), Operator: suite.PluginUser(t, "opal", "steading:operators"),
	}
	l.Login = gate.Login{Config: config, Listener: listener, Options: login.Options{
		URL: l.URL, Session: time.Hour, Claims: login.Claims{Username: "email", Groups: "groups"},
		APIServer: &login.APIServer{URL: config.Host, CA: string(suite.Plane.CA())},
	}}
	l.Page = hosting.Page(t.Context(), l.URL, "https://downloads.example.com/steading/v0.5.0")
	return l
}

// Start runs the login service until the test ends, and then deletes all Accounts.
func (l *Login) Start(t *testing.T) {
	t.Helper()
	t.Cleanup(func() {
		check(t, errors.Join(l.stop(), suite.Admin.DeleteAllOf(context.WithoutCancel(t.Context()), &runtimev1.Account{})))
	})
	l.run(t)
}

// Restart stops the login service, calls meanwhile, and starts the service again on the same port. t must be the test that called Start.
func (l *Login) Restart(t *testing.T, meanwhile func()) {
	t.Helper()
	check(t, l.stop())
	meanwhile()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", l.Listener.Addr().String())
	check(t, err)
	l.Listener = listener
	l.run(t)
}

func (l *Login) run(t *testing.T) {
	t.Helper()
	l.Listener = cuttableListener{l.Listener, &l.cuts}
	var ready atomic.Bool
	l.Ready = func() { ready.Store(true) }
	l.Log = slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
	ended := make(chan error, 1)
	ctx, cancel := context.WithCancel(t.Context())
	go func() { ended <- l.Run(ctx) }()
	l.stop = sync.OnceValue(func() error {
		cancel()
		return <-ended
	})
	harness.Eventually(t, "the login is ready", func(context.Context) error {
		if !ready.Load() {
			return errors.New("it has not read the Tenants and the Accounts")
		}
		return nil
	})
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
