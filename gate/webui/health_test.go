package webui

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/gitops"
)

const homeNote = "data saved in /root is lost at a stop: set spec.runtime.home.path"

// pagesOf renders the overview, the list and the page of Mia's running environment, whose status has a note. change may be nil.
func pagesOf(t *testing.T, condition string, change func(*steading.Environment)) (overview, list, page string) {
	t.Helper()
	e := &steading.Environment{}
	conditions := fmt.Sprintf(`, {"type": "DataKept", "status": "False", "reason": "NotKept", "message": %q}%s`, homeNote, condition)
	if err := json.Unmarshal(fmt.Appendf(nil, environmentJSON, "shop", "", `"person": "login:mia"`, conditions), e); err != nil {
		t.Fatal(err)
	}
	e.Status.Message = homeNote
	if change != nil {
		change(e)
	}
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	defer api.Close()
	chain, err := trace.Read(t.Context(), client.For(&rest.Config{Host: api.URL}, e.Namespace), e)
	raw, failure := json.Marshal(e)
	if err != nil || failure != nil {
		t.Fatal(err, failure)
	}
	claims := newStore(nil)
	claims.user = "login:mia"
	claims.sources = []*source{{kind: environments, claims: map[string]*claim{"shop": environments.decode(raw)}}}
	render := func(req request) string {
		html, err := (&server{site: newSite("", frame{Changes: true})}).render(req, claims.snapshot(), claimResult{Chain: chain})
		if err != nil {
			t.Fatal(err)
		}
		above, _, _ := strings.Cut(string(html), `id="chain"`) // The conditions are shown as they are.
		return above
	}
	return render(request{}), render(request{kind: environments}), render(request{kind: environments, claim: &client.Ref{Name: "shop"}})
}

func TestAllPagesShowTheSameStateAndTheURL(t *testing.T) {
	condition := func(kind, reason, message string, age time.Duration) string {
		since := time.Now().Add(-age).UTC().Format(time.RFC3339)
		return fmt.Sprintf(`, {"type": %q, "status": "False", "reason": %q, "message": %q, "lastTransitionTime": %q}`, kind, reason, message, since)
	}
	cloning := func(e *steading.Environment) { e.Status.Phase = steading.EnvironmentProvisioning }
	for name, tc := range map[string]struct {
		condition   string
		change      func(*steading.Environment)
		state, text string
		attention   bool
	}{
		"a note":    {state: "good"},
		"no issuer": {condition: condition("CertificateReady", "NoCertificate", "plain HTTP", 0), state: "good"},
		"no issuer and a closed port": {
			condition: condition("CertificateReady", "NoCertificate", "plain HTTP", 0) + condition("Listening", "NotListening", "nothing listens", 0),
			state:     "broken", text: "nothing listens", attention: true,
		},
		"a closed port": {condition: condition("Listening", "NotListening", "nothing listens on 8000", 0), state: "broken", text: "nothing listens", attention: true},
		"a stop":        {change: func(e *steading.Environment) { e.Spec.State = steading.StateStopped }, state: "waiting", text: "stopping the containers"},
		"a new clone":   {condition: condition("Restored", "Restoring", "waiting for TenantExport a", 0), change: cloning, state: "waiting", text: "copying the data"},
		"a slow clone": {
			condition: condition("Restored", "Restoring", "waiting for TenantExport a", time.Hour), change: cloning, state: "waiting", text: "TenantExport a", attention: true,
		},
		"an unprocessed change": {condition: condition("Processed", "NotProcessed", "no controller", 0), state: "waiting", text: "no controller", attention: true},
	} {
		t.Run(name, func(t *testing.T) {
			overview, list, page := pagesOf(t, tc.condition, tc.change)
			for _, html := range []string{overview, list, page} {
				for _, want := range []string{`class="pill state ` + tc.state, `href="https://web.acme-shop.apps.example.com"`, tc.text} {
					if !strings.Contains(html, want) {
						t.Errorf("want %s in:\n%s", want, html)
					}
				}
				if strings.Count(html, homeNote) > 1 || !tc.attention && strings.Contains(html, "TenantExport") {
					t.Errorf("the page repeats its note, or names an internal kind:\n%s", html)
				}
			}
			if strings.Contains(page, `id="cause"`) != (tc.state != "good") || tc.state != "good" && !strings.Contains(page, `id="cause" class="`+tc.state) {
				t.Errorf("the cause is not %s:\n%s", tc.state, page)
			}
			if got := strings.Contains(overview, "Needs attention"); got != tc.attention {
				t.Errorf("it needs attention: %t, want %t", got, tc.attention)
			}
		})
	}
}

func TestAdviceAboutAFieldSaysWhoCanChangeItAndHow(t *testing.T) {
	const closedPort = `, {"type": "Listening", "status": "False", "reason": "NotListening", "message": "nothing listens on 8000"}`
	for want, annotations := range map[string]map[string]string{
		"The user mia, or an owner of the tenant acme, can change them with this command: <code>kubectl edit environment shop -n tenant-acme<": nil,

		"<code>kubectl steading up acme/shop<": {"steading.dev/project": "shop"},
		"commit to its manifest in git":        {"steading.dev/project": "shop", "argocd.argoproj.io/tracking-id": "shop"},
		"The author of the pull request":       {"steading.dev/pull-request": "https://git.example.com/acme/shop/pulls/7"},
	} {
		for _, condition := range []string{closedPort, ""} {
			if _, _, page := pagesOf(t, condition, func(e *steading.Environment) { e.Annotations = annotations }); strings.Count(page, want) != 1 {
				t.Errorf("want %s once in:\n%s", want, page)
			}
		}
	}
}

func TestAStartThatTheQuotaBlocksNamesTheCauseAndLinksToTheRemedy(t *testing.T) {
	const message = "waiting for 400m CPU, which two uses"
	overview, list, page := pagesOf(t, "", func(e *steading.Environment) {
		e.Status.Power = steading.PowerStopped
		e.Status.Schedule = &steading.ScheduleStatus{State: steading.ScheduleWaitingForRoom, Message: message}
	})
	wantTexts(t, overview, []string{message, "Needs attention"}, []string{"starting the containers"})
	wantTexts(t, list, []string{message}, []string{"starting the containers"})
	wantTexts(t, page, []string{message, `href="/environments?q=running&amp;tenant=acme"`, `value="stop"`}, []string{`value="awake"`, `value="restart"`})
}

func TestACrashNamesTheRuntimeAndLinksToItsLog(t *testing.T) {
	const crash = `, {"type": "Deployed", "status": "False", "reason": "ContainerCrashing", "message": "container devops keeps crashing: exit code 3"}`
	_, list, page := pagesOf(t, crash, func(e *steading.Environment) { e.Status.Phase = steading.EnvironmentFailed })
	wantTexts(t, list, []string{"the runtime keeps crashing"}, []string{"container devops"})
	cause, _, _ := strings.Cut(page, `id="workspace"`)
	wantTexts(t, cause, []string{"the runtime keeps crashing", `?log=devops">Log of runtime<`}, []string{"container devops", "kubectl steading logs"})
}

func TestTheFilterForRunningEnvironmentsFindsAllThatUseTheQuota(t *testing.T) {
	const size = `"caps": {"cpu": "1", "memory": "1Gi", "storage": "1Gi"}, `
	for status, want := range map[string]int{
		size + `"phase": "Failed", "power": "Running"`:  1,
		size + `"phase": "Provisioning"`:                1,
		size + `"phase": "Running", "power": "Stopped"`: 0,
		size + `"phase": "Expired"`:                     0,
		`"phase": "Pending"`:                            0,
	} {
		c := environments.decode([]byte(`{"metadata": {"namespace": "tenant-acme", "name": "shop"}, "status": {` + status + `}}`))
		if got := (filter{Text: "running"}).apply([]*claim{c}).Selected; got != want {
			t.Errorf("%s: got %d results, want %d", status, got, want)
		}
	}
}

func TestTheListReportsAnIncompleteCopy(t *testing.T) {
	_, list, _ := pagesOf(t, `, {"type": "Restored", "status": "True", "reason": "PartiallyRestored", "message": "volume data is not restored"}`, nil)
	wantTexts(t, list, []string{"the copied data is incomplete"}, nil)
}

func TestResourcesAndEventsNameTheRuntime(t *testing.T) {
	const message, want = "container devops: exit code 3", "the runtime: exit code 3"
	chain := &trace.Chain{Claim: &steading.Environment{}, Root: trace.Part{Parts: []trace.Part{{Message: message}}}, Events: []trace.Event{{Message: message}}}
	d := newDetail(claimResult{Chain: chain}, snapshot{})
	if part, event := d.Root.Children[0].Message, d.Chain.Events[0].Message; part != want || event != want {
		t.Errorf("got %q and %q, want %q", part, event, want)
	}
}

var sharedWithMia = steading.People{Person: "login:ben", SharedWith: []steading.Colleague{{Kind: "User", Name: "login:mia", May: steading.MayWork}}}

func TestAnOwnerMayDeleteAnEnvironmentThatIsSharedWithThem(t *testing.T) {
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme"}, Spec: steading.EnvironmentSpec{People: sharedWithMia}}
	tenant := tenants.decode([]byte(`{"metadata": {"name": "acme"}, "spec": {"owners": [{"kind": "Group", "name": "leads"}]}}`))
	for group, want := range map[string]bool{"leads": true, "developers": false} {
		now := snapshot{user: "login:mia", groups: []string{group}, claims: map[*kind][]*claim{tenants: {tenant}}}
		if got := now.deletionObstacle(e) == ""; got != want {
			t.Errorf("in the group %s: got %t, want %t", group, got, want)
		}
	}
}

func TestAPageOffersOnlyWhatCanSucceed(t *testing.T) {
	for name, tc := range map[string]struct {
		change   func(*steading.Environment)
		has, not []string
	}{
		"deployed": {has: []string{`value="backup"`, "<dt>Person<"}, not: []string{`value="awake"`}},
		"never deployed": {
			change: func(e *steading.Environment) { e.Status.Power = "" }, has: []string{`id="delete"`}, not: []string{`value="backup"`, `id="clone"`},
		},
		"an idle timeout": {
			change: func(e *steading.Environment) {
				e.Status.Schedule = &steading.ScheduleStatus{State: steading.ScheduleAwake, StopAfterIdle: "1h"}
			},
			has: []string{`value="awake"`},
		},
		"only an expiry": {
			change: func(e *steading.Environment) {
				e.Status.Schedule = &steading.ScheduleStatus{State: steading.ScheduleAwake, ExpiresAt: new(metav1.Now())}
			},
			not: []string{`value="awake"`},
		},
		"created by an owner": {
			change: func(e *steading.Environment) {
				e.Spec.Person = ""
				e.Annotations = map[string]string{names.AnnotationUpBy: "login:olga"}
			},
			has: []string{"<dt>Belongs to</dt><dd>the tenant&#39;s owners<", "<dt>Created by</dt><dd>olga<", "It belongs to the tenant&#39;s owners"},
			not: []string{"<dt>Person<", "belongs to olga", "The user olga"},
		},
		"protected": {
			change: func(e *steading.Environment) { e.Annotations = map[string]string{names.AnnotationProtected: "true"} },
			has:    []string{`value="stop"`, "protected from deletion"}, not: []string{`id="delete"`},
		},
		"managed in git": {
			change: func(e *steading.Environment) { e.Annotations = map[string]string{gitops.ArgoCDTrackingID: "shop"} },
			has:    []string{`value="stop"`}, not: []string{`id="delete"`},
		},
		"a colleague's": {
			change: func(e *steading.Environment) { e.Spec.People = sharedWithMia }, has: []string{`value="stop"`}, not: []string{`id="delete"`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, _, page := pagesOf(t, "", tc.change)
			wantTexts(t, page, tc.has, tc.not)
		})
	}
}

func TestTheQuotaOfABackupIsNotShownAsTheEnvironments(t *testing.T) {
	raised := []trace.Use{{Name: "cpu", Used: resource.MustParse("1500m"), Limit: resource.MustParse("1500m")}}
	if u := withinSize(raised, *steading.MustResources("500m", "1Gi", "1Gi"))[0]; u.Used.String() != "500m" || u.Limit.String() != "500m" {
		t.Errorf("the bar shows %s of %s", &u.Used, &u.Limit)
	}
}

func TestErrorPagesAreStyled(t *testing.T) {
	handler := guard("SECRET", (&server{site: newSite("/SECRET", frame{}), store: newStore(nil)}).routes())
	for path, status := range map[string]int{"/SECRET/nothing": http.StatusNotFound, "/SECRET/tenants/A_B": http.StatusNotFound, "/earlier/": http.StatusForbidden} {
		r, w := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "http://127.0.0.1"+path, nil), httptest.NewRecorder()
		r.Header.Set("Accept", "text/html")
		handler.ServeHTTP(w, r)
		html := w.Body.String()
		if w.Code != status || !strings.Contains(html, "<h1>") || strings.Contains(html, "SECRET") != (status == http.StatusNotFound) {
			t.Errorf("%s: status %d:\n%s", path, w.Code, html)
		}
	}
}
