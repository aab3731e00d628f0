package revocation

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// The gate's list must be updated when an expiry is reached, although an expiry changes no object and so causes no watch event.
func TestTheGatesListIsUpdatedAtAnExpiryAndKeepsOtherPlatforms(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		list := &corev1.ConfigMap{Data: map[string]string{"another platform": "theirs"}}
		list.Namespace, list.Name = names.GateNamespace, names.GateOrigins
		p := newPlatform(t, false, list)
		code := p.invite(ada, true, time.Now().Add(time.Hour))
		p.syncCaches()
		session := p.begin(ada, signinproto.Request{Invitation: code}).grant.Session
		r := &originPublisher{client: p.api, uncached: p.api, clock: clock.RealClock{}}
		r.cluster = func(context.Context, string) (client.Client, error) { return p.api, nil }
		for _, again := range []time.Duration{time.Hour, 0} {
			result, err := r.Reconcile(t.Context(), framework.Requests(steading.PlatformContext)[0])
			p.check(err)
			p.check(p.api.Get(t.Context(), client.ObjectKeyFromObject(list), list))
			if origins := route.DecodeOrigins(list.Data); result.RequeueAfter != again || origins.Has(session) != (again > 0) || !origins.Has("theirs") {
				t.Fatalf("the list is %v, and the next run is in %s, want %s", list.Data, result.RequeueAfter, again)
			}
			<-time.After(again)
		}
	})
}
