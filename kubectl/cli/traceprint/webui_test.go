package traceprint

import (
	"context"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/definitions"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/docs"
	"github.com/steading-dev/steading/gate/webui"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

const blockedMessage = "waiting for 400m CPU, which two uses"

var (
	causeOfWhy  = regexp.MustCompile(`(?m)^(?:Cause|Waiting|Warning) +(.*)$`)
	causeOfPage = regexp.MustCompile(`(?s)<section id="cause".*?<p>(.*?)</p>`)
)

// A cluster is a fake API server whose caller can read only claims.
type cluster []*steading.Environment

func (c *cluster) add(name string, phase steading.EnvironmentPhase) *steading.Environment {
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: strings.ToLower(name) + "-x", CreationTimestamp: metav1.Now()}}
	e.Spec = steading.EnvironmentSpec{Type: steading.TypeRuntime, State: steading.StateRunning}
	e.Status.Phase = phase
	e.Status.Power = steading.PowerRunning
	e.Status.SetConditions(xpv2.Available())
	*c = append(*c, e)
	return e
}

func (c *cluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	last, selector := path.Base(r.URL.Path), r.URL.Query().Get("fieldSelector")
	selected := slices.DeleteFunc(slices.Clone(*c), func(e *steading.Environment) bool { return selector != "" && selector != "metadata.name="+e.Name })
	switch i := slices.IndexFunc(*c, func(e *steading.Environment) bool { return e.Name == last }); {
	case r.URL.Query().Has("watch"):
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
	case r.Method != http.MethodGet:
		_, _ = io.WriteString(w, `{"status": {"allowed": true}}`)
	case last == "environments":
		_ = json.NewEncoder(w).Encode(map[string]any{"items": selected}) //nolint:errchkjson // The client detects a failed write.
	case i >= 0 && path.Base(path.Dir(r.URL.Path)) == "environments":
		_ = json.NewEncoder(w).Encode((*c)[i]) //nolint:errchkjson // The client detects a failed write.
	case last == "tenants", last == "contexts", last == "runnerpools":
		_, _ = io.WriteString(w, `{"items": []}`)
	default:
		w.WriteHeader(http.StatusForbidden)
	}
}

func valuesOf[T ~string](t *testing.T, field extv1.JSONSchemaProps) (values []T) {
	t.Helper()
	for _, value := range field.Enum {
		values = append(values, T(strings.Trim(string(value.Raw), `"`)))
	}
	if len(values) == 0 {
		t.Fatal("the schema lists no values")
	}
	return values
}

// everyState returns an environment for each combination of a phase and a schedule state, and for each documented reason.
func everyState(t *testing.T) *cluster {
	t.Helper()
	c := &cluster{}
	status := definitions.Of(steading.GroupVersion, steading.EnvironmentKind)[0].Schema.Properties["status"]
	for _, phase := range valuesOf[steading.EnvironmentPhase](t, status.Properties["phase"]) {
		c.add(string(phase), phase)
		for _, state := range valuesOf[steading.ScheduleState](t, status.Properties["schedule"].Properties["state"]) {
			e := c.add(fmt.Sprint(phase, "-", state), phase)
			e.Status.Schedule = &steading.ScheduleStatus{State: state, Since: metav1.Now(), Message: "the schedule's message"}
			if state != steading.ScheduleAwake {
				e.Status.Power = steading.PowerStopped
			}
			if state == steading.ScheduleWaitingForRoom {
				e.Status.Schedule.Message = blockedMessage
			}
		}
	}
	var reasons map[xpv2.ConditionReason]struct {
		Conditions []xpv2.ConditionType `json:"conditions"`
	}
	if err := yaml.Unmarshal(docs.Reasons, &reasons); err != nil {
		t.Fatal(err)
	}
	for reason, documented := range reasons {
		for _, kind := range documented.Conditions {
			for _, holds := range []corev1.ConditionStatus{corev1.ConditionFalse, corev1.ConditionTrue} {
				c.add(fmt.Sprint(kind, "-", holds, "-", reason), steading.EnvironmentRunning).Status.SetConditions(xpv2.Condition{
					Type: kind, Status: holds, Reason: reason, Message: "the message of " + string(reason), LastTransitionTime: metav1.Now(),
				})
			}
		}
	}
	return c
}

func TestWhyAndTheWebUINameTheSameCause(t *testing.T) {
	all := everyState(t)
	api := httptest.NewServer(all)
	t.Cleanup(api.Close)
	config := &rest.Config{Host: api.URL, QPS: -1}
	ui := webui.Hosted{URL: "https://login.example.com", SessionOf: func(*http.Request) (webui.Session, error) {
		return webui.Session{ID: "ada", User: "ada", Connect: func(context.Context) (*rest.Config, error) { return config, nil }}, nil
	}}.Handler(t.Context())
	open := func(address string) string {
		w := httptest.NewRecorder()
		ui.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "https://login.example.com"+address, nil))
		return html.UnescapeString(w.Body.String())
	}
	find := func(pattern *regexp.Regexp, text string) string {
		if found := pattern.FindStringSubmatch(text); found != nil {
			return found[1]
		}
		return ""
	}
	caller := client.For(config, "tenant-acme")
	for _, e := range *all {
		chain, err := trace.Read(t.Context(), caller, e)
		if err != nil {
			t.Fatal(err)
		}
		want, page := find(causeOfWhy, shown(t, 0, Why, chain)), open("/environments/acme/"+e.Name)
		switch got := find(causeOfPage, page); {
		case !strings.Contains(page, `<header class="title">`):
			t.Fatalf("%s has no page:\n%s", e.Name, page)
		case chain.Cause != nil && chain.Cause.IsNote():
			if got != "" || !strings.Contains(page, `<p class="note">`+want) {
				t.Errorf("%s: the page does not have the note %q", e.Name, want)
			}
		case got != want:
			t.Errorf("%s: why says %q, but the page says %q", e.Name, want, got)
		case want != "" && !strings.Contains(open("/environments?q=acme/"+e.Name), `<p class="message">`+want+"<"):
			t.Errorf("%s: why says %q, but the list does not", e.Name, want)
		}
		if e.Name == "running-waitingforroom-x" && want != blockedMessage {
			t.Errorf("for a start that the quota blocks, why says %q", want)
		}
	}
}
