package webui

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path"
	"strings"
	"sync"
	"testing"

	"k8s.io/client-go/rest"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

// A formAPI is a fake API server with the environment shop and its backup nightly. It records all writes except dry runs and drafts.
type formAPI struct {
	// refusal is admission's answer to a draft. metadata and conditions are added to shop.
	refusal, metadata, conditions string
	// deleted removes shop, but not its backup.
	deleted bool

	mu     sync.Mutex
	writes []string
	drafts int
}

func (a *formAPI) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.mu.Lock()
	defer a.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	const export = `{"metadata": {"name": "nightly", "creationTimestamp": "2026-01-02T03:04:05Z"},
		"status": {"environments": [{"name": "shop", "phase": "Complete", "bundle": "b", "claim": "spec: {type: runtime, version: 0.9.0}"}]}}`
	raw, _ := io.ReadAll(r.Body)
	body, last, response := string(raw), path.Base(r.URL.Path), "{}"
	switch {
	case r.URL.Query().Has("dryRun"), strings.HasSuffix(last, "reviews"):
	case strings.Contains(body, `"Planned"`):
		a.drafts++
	case r.Method == http.MethodDelete && strings.HasPrefix(last, "plan-"):
		a.drafts--
	case r.Method != http.MethodGet:
		a.writes = append(a.writes, r.Method+" "+last+" "+body)
	case last == "shop" && a.deleted:
		w.WriteHeader(http.StatusNotFound)
		response = `{"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "NotFound", "code": 404}`
	case last == "shop":
		response = `{"metadata": {"namespace": "tenant-acme", "name": "shop", "uid": "2"` + a.metadata + `},
			"spec": {"type": "runtime", "version": "1.0.0"}, "status": {"context": {"name": "platform"}, "keepDeleted": "7d", "conditions": [` + a.conditions + `]}}`
	case last == "environments":
		response = fmt.Sprintf(`{"items": [{"status": {"plan": ["step"], "planVerdict": {"admitted": %t, "message": %q}}}]}`, a.refusal == "", a.refusal)
	case last == "tenantexports":
		response = `{"items": [` + export + `]}`
	case strings.Contains(r.URL.Path, "/tenantexports/"):
		response = export
	}
	_, _ = io.WriteString(w, response)
}

// send submits the input to a form, or requests the form if there is no input.
func (a *formAPI) send(t *testing.T, role audience, origin, page, input string) *httptest.ResponseRecorder {
	t.Helper()
	api := httptest.NewServer(a)
	defer api.Close()
	s := &server{site: newSite("/S", frame{Changes: true}), caller: client.For(&rest.Config{Host: api.URL}, ""), store: teamStore("login:mia", role)}
	method := http.MethodGet
	if input != "" {
		method = http.MethodPost
	}
	r, w := httptest.NewRequestWithContext(t.Context(), method, "http://localhost/S"+page, strings.NewReader(input)), httptest.NewRecorder()
	r.Header = http.Header{"Origin": {cmp.Or(origin, "http://localhost")}, "Content-Type": {"application/x-www-form-urlencoded"}}
	guard("S", s.routes()).ServeHTTP(w, r)
	return w
}

const (
	newPath, clonePath, deletePath = "/environments/new", shopPath + "/clone", shopPath + "/delete"
	// newInput is a valid input. A value that is placed before it takes precedence.
	newInput = "tenant=acme&name=api&image=node:22&port=3000&cpu=0.5&memory=0.3&storage=5"
)

func TestForms(t *testing.T) {
	const markup = `"><script>`
	for name, tc := range map[string]struct {
		page, input, refusal, metadata string
		status                         int
		shows, writes                  []string
	}{
		"Quota":          {page: newPath, status: 200, shows: []string{"<b>11 free</b> of 16"}},
		"NoInputFromURL": {page: deletePath + "?name=shop&uid=2", status: 200, shows: []string{`name="name" value=""`, "is kept for 7d"}},
		"Create":         {page: newPath, input: newInput, status: 303, writes: []string{`"cpu":"500m","memory":"307Mi","storage":"5Gi"`}},
		"RefusedCreate":  {page: newPath, input: newInput, refusal: "over quota", status: 409, shows: []string{"Over quota.", `value="node:22"`, `value="0.3"`}},
		"InvalidPort":    {page: newPath, input: "port=65536&" + newInput, status: 409, shows: []string{"from 1 to 65535"}},
		"InvalidName":    {page: newPath, input: "name=../shop&" + newInput, status: 409, shows: []string{"name is not valid"}},
		"UnknownTenant":  {page: newPath, input: "tenant=../acme&" + newInput, status: 403},
		"Markup": {
			page: newPath, input: "image=" + url.QueryEscape(markup) + "&" + newInput, refusal: markup,
			status: 409, shows: []string{`value="&#34;&gt;&lt;script&gt;"`, `"alert">&#34;&gt;&lt;script&gt;`},
		},
		"CloneNow":     {page: clonePath, input: "uid=2&name=copy", status: 303, writes: []string{"POST tenantexports", `"export":"shop-`}},
		"CloneBackup":  {page: clonePath, input: "uid=2&name=copy&backup=nightly", status: 303, writes: []string{`"export":"nightly"`}},
		"RefusedClone": {page: clonePath, input: "uid=2&name=copy", refusal: "over quota", status: 409, shows: []string{"Over quota.", `value="copy"`}},
		"KeptBackup":   {page: clonePath, input: "uid=2&name=copy&backup=nightly", refusal: "no", status: 409, shows: []string{`"nightly" required checked`}},
		"Delete":       {page: deletePath, input: "uid=2&name=shop", status: 303, writes: []string{`"preconditions":{"uid":"2"}`}},
		"WrongName":    {page: deletePath, input: "uid=2&name=shoe", status: 409, shows: []string{"does not match"}},
		"Successor":    {page: deletePath, input: "uid=1&name=shop", status: 409, shows: []string{"has taken the name", ">Back<"}},
		"NoUID":        {page: deletePath, input: "name=shop", status: 409},
		"NoBackup":     {page: deletePath, metadata: `, "annotations": {"steading.dev/skip-final-export": "true"}`, status: 200, shows: []string{"No final backup"}},
		"ManagedInGit": {page: deletePath, metadata: `, "labels": {"kustomize.toolkit.fluxcd.io/name": "apps"}`, status: 409, shows: []string{"remove it from git"}},
	} {
		t.Run(name, func(t *testing.T) {
			a := &formAPI{refusal: tc.refusal, metadata: tc.metadata}
			w := a.send(t, audience{}, "", tc.page, tc.input)
			if w.Code != tc.status || len(a.writes) != len(tc.writes) || a.drafts != 0 {
				t.Fatalf("status %d, writes %q and %d remaining drafts, want %d and %q:\n%s", w.Code, a.writes, a.drafts, tc.status, tc.writes, w.Body)
			}
			for _, text := range tc.shows {
				if !strings.Contains(w.Body.String(), text) {
					t.Errorf("the page does not have %s:\n%s", text, w.Body)
				}
			}
			for i, text := range tc.writes {
				if !strings.Contains(a.writes[i], text) {
					t.Errorf("the write does not have %s: %s", text, a.writes[i])
				}
			}
		})
	}
}

func TestACloneDoesNotGetARolledBackChange(t *testing.T) {
	a := &formAPI{conditions: `{"type": "Deployed", "status": "False", "reason": "RolledBack"}`}
	if w := a.send(t, audience{}, "", clonePath, "uid=2&name=copy"); len(a.writes) > 0 || !strings.Contains(w.Body.String(), "was rolled back") {
		t.Errorf("the writes are %q, want none and a refusal:\n%s", a.writes, w.Body)
	}
}

func TestTheCloneFormRestoresADeletedEnvironment(t *testing.T) {
	a := &formAPI{deleted: true}
	if page := a.send(t, audience{}, "", clonePath, "").Body.String(); !strings.Contains(page, `name="name" value="shop"`) || strings.Contains(page, "Current data") {
		t.Errorf("the form does not suggest the former name, or offers the current data:\n%s", page)
	}
	if w := a.send(t, audience{}, "", clonePath, "uid=2&name=copy"); len(a.writes) > 0 || !strings.Contains(w.Body.String(), "choose one of its backups") {
		t.Errorf("cloning the current data gives the writes %q:\n%s", a.writes, w.Body)
	}
	if w := a.send(t, audience{}, "", clonePath, "name=shop&backup=nightly"); len(a.writes) != 1 || !strings.Contains(a.writes[0], `"export":"nightly"`) {
		t.Errorf("the writes are %q, want the claim:\n%s", a.writes, w.Body)
	}
}

func TestTheDeleteFormSkipsAFailedBackupOnlyAfterAnnouncingIt(t *testing.T) {
	for input, skips := range map[string]bool{"uid=2&name=shop": false, "uid=2&name=shop&skip=true": true} {
		a := &formAPI{metadata: `, "deletionTimestamp": "2026-01-02T03:04:05Z"`, conditions: `{"type": "DeletionBlocked", "status": "True", "reason": "ExportFailed"}`}
		if page := a.send(t, audience{}, "", deletePath, "").Body.String(); !strings.Contains(page, `name="skip"`) || !strings.Contains(page, "without that backup") {
			t.Errorf("the form does not announce the loss:\n%s", page)
		}
		if w := a.send(t, audience{}, "", deletePath, input); w.Code != http.StatusSeeOther || strings.Contains(fmt.Sprint(a.writes), "skip-final-export") != skips {
			t.Errorf("%s: status %d, and the writes %q", input, w.Code, a.writes)
		}
	}
}

func TestARefusalNamesTheFieldsOfTheForm(t *testing.T) {
	a := &formAPI{refusal: "too small: raise spec.size.storage"}
	if page := a.send(t, audience{}, "", newPath, newInput).Body.String(); !strings.Contains(page, "raise the storage") {
		t.Errorf("the page is:\n%s", page)
	}
}

func TestTheSuggestedSizeIsWithinTheTenantsLimit(t *testing.T) {
	for want, largest := range map[string]*steading.Resources{
		"cpu=1&memory=1&storage=5":       steading.MustResources("4", "8Gi", "20Gi"),
		"cpu=0.2&memory=0.292&storage=4": steading.MustResources("200m", "300Mi", "4Gi"),
	} {
		f := &form{largest: largest}
		if err := suggestSize(t.Context(), nil, f); err != nil || f.values.Encode() != want {
			t.Errorf("got %s and the error %v, want %s", f.values.Encode(), err, want)
		}
	}
}

func TestOnlyAnEnvironmentThatHasNeverRunIsToBeRecreated(t *testing.T) {
	for want, status := range map[bool]steading.EnvironmentStatus{
		true:  {Phase: steading.EnvironmentFailed},
		false: {Phase: steading.EnvironmentFailed, Stages: []steading.Stage{{Name: "runtime"}}},
	} {
		chain := &trace.Chain{Claim: &steading.Environment{Status: status}, Cause: &trace.Cause{State: trace.Broken, Reason: string(steading.ReasonImagePull)}}
		if got := newDetail(claimResult{Chain: chain}, snapshot{}).Recreate; got != want {
			t.Errorf("%+v: got %t, want %t", status, got, want)
		}
	}
}

func TestFormsRejectViewersAndOtherOrigins(t *testing.T) {
	viewer := audience{viewerIn: []string{"acme"}}
	for page, input := range map[string]string{newPath: newInput, clonePath: "uid=2&name=copy", deletePath: "uid=2&name=shop"} {
		a := &formAPI{}
		for name, w := range map[string]*httptest.ResponseRecorder{
			"a viewer's request":    a.send(t, viewer, "", page, ""),
			"a viewer's submission": a.send(t, viewer, "", page, input),
			"another origin":        a.send(t, audience{}, "http://web.acme-shop.localhost", page, input),
		} {
			if w.Code != http.StatusForbidden || strings.Contains(w.Body.String(), "<input") || len(a.writes) > 0 {
				t.Errorf("%s, %s: status %d and writes %q, want 403 and no fields:\n%s", page, name, w.Code, a.writes, w.Body)
			}
		}
	}
}

func TestTheQuotaPerUserCountsOnlyAdmittedEnvironments(t *testing.T) {
	size := steading.MustResources("1", "2Gi", "5Gi")
	limit := steading.PersonQuota{MaxEnvironments: new(int32(3)), Total: steading.MustResources("4", "8Gi", "10Gi")}
	got := fmt.Sprint(personQuota(limit, []*claim{{size: size}, {size: size, deleting: true}, {}}))
	if want := "[1 of 3 2 of 4 4Gi of 8Gi 10Gi of 10Gi]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func FuzzFormAmounts(f *testing.F) {
	for _, seed := range []string{"1", ".5", "0.001", "999999999", "1e999999999", "-1", "."} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		spec, err := (&form{values: url.Values{"image": {"node"}, "cpu": {text}, "memory": {text}, "storage": {text}}}).spec()
		if err == nil && (spec.Size.Memory.Sign() < 0 || spec.Size.Memory.Value()%(1<<20) != 0) {
			t.Errorf("%q gives the memory %s", text, &spec.Size.Memory)
		}
	})
}
