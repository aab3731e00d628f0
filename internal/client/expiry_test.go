package client

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/gitops"
)

var endOfLife = time.Date(2027, 1, 15, 9, 0, 0, 0, time.UTC)

// twoWeeksOld returns Ada's environment, which expires at endOfLife.
func twoWeeksOld() *steading.Environment {
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev", CreationTimestamp: metav1.NewTime(endOfLife.Add(-14 * day))}}
	e.Spec.Person = "ada"
	e.Status.Schedule = &steading.ScheduleStatus{State: steading.ScheduleAwake, ExpiresAt: &metav1.Time{Time: endOfLife}}
	return e
}

// callerNamed returns a client for a user of a tenant with the given maxAge. Only olga is an owner.
func callerNamed(t *testing.T, user, maxAge string) *Client {
	t.Helper()
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		allowed := user == "olga" || !strings.Contains(string(body), "deletecollection")
		_, _ = fmt.Fprintf(w, `{"spec": {"environments": {"maxAge": %q}}, "status": {"allowed": %t, "userInfo": {"username": %q}}}`, maxAge, allowed, user)
	}))
	t.Cleanup(api.Close)
	return For(&rest.Config{Host: api.URL}, "")
}

func TestTheWarningBeginsBeforeTheLastWeekend(t *testing.T) {
	for name, tc := range map[string]struct {
		edit func(*steading.Environment)
		left time.Duration
		want bool
	}{
		"three days ahead":         {func(*steading.Environment) {}, 3 * day, true},
		"earlier":                  {func(*steading.Environment) {}, 3*day + time.Minute, false},
		"with a clock that's late": {func(e *steading.Environment) { e.Status.Schedule.Expiring = true }, 9 * day, true},
		"without a schedule":       {func(e *steading.Environment) { e.Status.Schedule = nil }, day, false},
		"without an expiry":        {func(e *steading.Environment) { e.Status.Schedule.ExpiresAt = nil }, day, false},
		"after the expiry":         {func(e *steading.Environment) { e.Status.Schedule.State = steading.ScheduleExpired }, -day, false},
		"for a builder":            {func(e *steading.Environment) { e.Spec.Builder = &steading.Builder{} }, day, false},
	} {
		e := twoWeeksOld()
		tc.edit(e)
		if got := ExpiresSoon(e, endOfLife.Add(-tc.left)); got != tc.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestTheAdvisedPatchPostponesTheExpiryByAWeek(t *testing.T) {
	atEnd, muchLater := &metav1.Time{Time: endOfLife}, &metav1.Time{Time: endOfLife.Add(90 * day)}
	for name, tc := range map[string]struct {
		after steading.Period
		at    *metav1.Time
	}{
		"the Tenant's default": {}, "expireAfter": {"14d", nil}, "expireAt": {"", atEnd}, "both": {"336h", atEnd},
		"a later expireAt": {"14d", muchLater}, "a longer expireAfter": {"90d", atEnd}, "an expiry that the day of notice has delayed": {"1h", nil},
	} {
		e := twoWeeksOld()
		e.Spec.ExpireAfter = tc.after
		e.Spec.ExpireAt = tc.at
		warning := callerNamed(t, "ada", "").ExpiryWarning(t.Context(), e)
		_, patch, _ := strings.Cut(warning, "run: kubectl patch environment dev -n tenant-acme --type merge -p ")
		before, _ := json.Marshal(e) //nolint:errchkjson // A failure makes the merge fail.
		after, err := jsonpatch.MergePatch(before, []byte(strings.Trim(patch, "'")))
		patched := &steading.Environment{}
		if err := cmp.Or(err, json.Unmarshal(after, patched)); err != nil {
			t.Fatalf("%s: cannot apply %q: %v", name, warning, err)
		}
		want, spec := endOfLife.Add(7*day), patched.Spec
		if age := spec.ExpireAfter.Duration(); age < tc.after.Duration() || (spec.ExpireAt == nil || age > 0) && e.CreationTimestamp.Add(age).Before(want) {
			t.Errorf("%s: spec.expireAfter is too short after %q", name, warning)
		}
		if at := spec.ExpireAt; (at == nil) != (tc.at == nil) || at != nil && (at.Time.Before(want) || at.Before(tc.at)) {
			t.Errorf("%s: spec.expireAt is wrong after %q", name, warning)
		}
	}
}

func TestTheAdviceNamesWhoCanPostponeTheExpiry(t *testing.T) {
	for name, tc := range map[string]struct{ user, maxAge, annotation, want string }{
		"an owner":           {user: "olga", want: "expiry, run: kubectl patch"},
		"a colleague":        {user: "ben", want: "ask ada to run: kubectl patch"},
		"below the limit":    {user: "ada", maxAge: "16d", want: "expiry, run: kubectl patch"},
		"at the limit":       {user: "ada", maxAge: "14d", want: "raise the Tenant's spec.environments.maxAge, which is 14d"},
		"a claim from git":   {user: "ada", annotation: gitops.ArgoCDTrackingID, want: `in git: {"spec":{"expireAfter":"21d"}}`},
		"a preview reviewer": {user: "ben", annotation: names.AnnotationPullRequest, want: "run its CI job again"},
	} {
		e := twoWeeksOld()
		e.Annotations = map[string]string{tc.annotation: "set"}
		if got := callerNamed(t, tc.user, tc.maxAge).ExpiryWarning(t.Context(), e); !strings.Contains(got, tc.want) {
			t.Errorf("%s: want %q in %q", name, tc.want, got)
		}
	}
}
