package credentialcheck

import (
	"slices"
	"strconv"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func accepted() *v1alpha1.Account {
	return &v1alpha1.Account{Spec: v1alpha1.AccountSpec{Invitation: &v1alpha1.Invitation{}}, Status: v1alpha1.AccountStatus{AcceptedAt: new(metav1.Now())}}
}

func TestARevokedSessionOfV050StaysInvalidAfterARollback(t *testing.T) {
	a, now := accepted(), time.Now()
	Add(&a.Status, v1alpha1.AccountSession{ID: "kept", Type: v1alpha1.SessionTerminal, Migrated: true}, now)
	for i := range 2 * maxEnded {
		id := strconv.Itoa(i)
		Add(&a.Status, v1alpha1.AccountSession{ID: id, Type: v1alpha1.SessionTerminal, Migrated: true}, now)
		Revoke(&a.Status, id, now)
		Remove(&a.Status, id)
		recorded := a.Status.Epoch != "" || slices.Contains(a.Status.Ended, "0") && slices.Contains(a.Status.Ended, id)
		if Accepts(a, id, now) || Accepts(a, "", now) || !recorded || len(a.Status.Ended) > maxEnded {
			t.Fatalf("after %d sign-outs, the status is %+v", i+1, a.Status)
		}
	}
	if !Accepts(a, "kept", now) {
		t.Error("a listed session was revoked")
	}
}

func TestTheSessionListIsBoundedAndLinksDoNotEvictSessions(t *testing.T) {
	a, now := accepted(), time.Now()
	for i := range 3 * MaxSessions {
		Add(&a.Status, v1alpha1.AccountSession{ID: strconv.Itoa(i), Type: v1alpha1.SessionTerminal}, now)
	}
	oldest := strconv.Itoa(2 * MaxSessions)
	for i := range MaxSessions {
		Add(&a.Status, v1alpha1.AccountSession{ID: "link" + strconv.Itoa(i), Type: v1alpha1.SessionLink, Parent: oldest}, now)
	}
	if valid := Sessions(a, now); len(valid) != MaxSessions || valid[0].ID != oldest || len(a.Status.Sessions) > maxEntries {
		t.Errorf("%d of %d entries are valid sessions", len(valid), len(a.Status.Sessions))
	}
	newest := "link" + strconv.Itoa(MaxSessions-1)
	if AcceptsLink(a, "link0", now) || !AcceptsLink(a, newest, now) || Accepts(a, newest, now) || AcceptsLink(a, oldest, now) {
		t.Error("only the newest links should be valid, and only as links")
	}
}

func TestAnUnusedOrVoidInvitationHasNoOrigins(t *testing.T) {
	unused, void := accepted(), accepted()
	unused.Status.AcceptedAt = nil
	void.Spec.Invitation = Void(void.Spec.Invitation)
	for name, a := range map[string]*v1alpha1.Account{"unused": unused, "void": void} {
		if origins := Origins(a, time.Now()); len(origins) > 0 {
			t.Errorf("%s: %v", name, origins)
		}
	}
}
