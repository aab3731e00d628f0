package revocation

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/providers/runtime/accounttoken"
)

func requestFor(user string) reconcile.Request {
	return reconcile.Request{NamespacedName: client.ObjectKey{Name: names.Account(user)}}
}

// twoTerminals returns a platform on which Ada is an owner with two sessions.
func twoTerminals(t *testing.T) (p *platform, first, second *terminal) {
	t.Helper()
	p = newPlatform(t, true)
	invitation := signinproto.Request{Invitation: p.invite(ada, true, time.Now().Add(24*time.Hour))}
	p.pass(time.Second)
	first = p.begin(ada, invitation)
	p.pass(time.Second)
	second = p.begin(ada, invitation)
	p.pass(time.Second)
	return p, first, second
}

func TestConnectionsAreClosedOnlyAfterTheTokenIsRejected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, laptop, _ := twoTerminals(t)
		c := laptop.connect(laptop.grant.Session)
		p.stopProvider()
		laptop.call(signinproto.EndPath)
		for range 2 { // The ServiceAccount is not deleted, because only this controller runs.
			p.pass(time.Minute)
			_, err := p.sessions.Reconcile(t.Context(), requestFor(ada))
			p.check(err)
		}
		if c.closed {
			t.Fatal("the connection was closed while the session's ServiceAccount existed")
		}
		p.startProvider()
		p.pass(stepDelay)
		if c.closed {
			t.Fatal("the connection was closed while the API server could still accept the token")
		}
		p.pass(time.Second)
		if !c.closed {
			t.Error("the connection is still open")
		}
	})
}

func TestAnUnreachableClusterDoesNotDelayOtherSessions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, first, second := twoTerminals(t)
		_, sweeper := accounttoken.Reconcilers(p.api, clock.RealClock{})
		p.sessions.hangUp = func(context.Context, v1alpha1.BoundaryParameters, string) error {
			return errors.New("the cluster is unreachable")
		}
		wantRequeue := func(want time.Duration) {
			t.Helper()
			_, err := sweeper.Reconcile(t.Context(), requestFor(ada))
			p.check(err)
			result, err := p.sessions.Reconcile(t.Context(), requestFor(ada))
			if err != nil || result.RequeueAfter != want {
				t.Fatalf("the next run is in %s (%v), want %s", result.RequeueAfter, err, want)
			}
			<-time.After(want)
		}
		first.call(signinproto.EndPath)
		wantRequeue(stepDelay)
		second.call(signinproto.EndPath)
		wantRequeue(sessionRetry)
		wantRequeue(stepDelay - sessionRetry)
		wantRequeue(sessionRetry)
	})
}
