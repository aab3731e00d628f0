package webui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// A formKind describes one of the forms, which create, clone and delete an environment.
type formKind struct {
	// Name selects the form's fields in the template.
	Name string
	// Label is the text of the submit button, and Busy replaces it while the request is in progress.
	Label, Busy string

	// load reads what the form shows. It returns an error if no input could succeed.
	load func(context.Context, *client.Client, *form) error
	// submit makes the change, and returns the name of the environment whose page shows the progress.
	submit func(context.Context, *client.Client, *form) (string, error)
}

// A form holds the template data of a form's page.
type form struct {
	Kind   *formKind
	Tenant string
	// Target is the name of the environment to clone or delete, and Environment is its claim. The claim of a deleted
	// environment has only its namespace and name.
	Target      string
	Environment *steading.Environment
	// Tenants lists the tenants in which the user may create an environment.
	Tenants []string
	// Sources lists the backups from which a clone can start. A row without a name stands for a new backup.
	Sources []backupRow
	// Awaited names the unfinished backups that a deletion would wait for.
	Awaited []string
	// Open is false if the form has no fields, because it cannot succeed.
	Open bool
	// Problem explains why the form is not open, or why its input was refused.
	Problem string

	values url.Values
	// member is true if the tenant's quota per user applies.
	member bool
	// largest is the tenant's limit for one environment. It may be nil.
	largest *steading.Resources
}

// Value returns the input of a field.
func (f *form) Value(name string) string { return strings.TrimSpace(f.values.Get(name)) }

// Back returns the path of the page that links to the form.
func (f *form) Back() string {
	if f.Target == "" {
		return environments.Path()
	}
	return f.pathOf(f.Target)
}

func (f *form) pathOf(name string) string { return environments.Path() + "/" + f.Tenant + "/" + name }

func (f *form) title() string {
	if f.Target == "" {
		return "New environment"
	}
	return f.Kind.Label + " " + f.Tenant + "/" + f.Target
}

func (s *server) addFormRoutes(mux *http.ServeMux) {
	for _, method := range []string{http.MethodGet, http.MethodPost} {
		prefix := method + " " + environments.Path()
		mux.HandleFunc(prefix+"/new", func(w http.ResponseWriter, r *http.Request) { s.serveForm(w, r, &form{Kind: createForm}) })
		for _, k := range []*formKind{cloneForm, deleteForm} {
			mux.HandleFunc(prefix+"/{tenant}/{name}/"+k.Name, s.withClaim(environments, func(w http.ResponseWriter, r *http.Request, ref client.Ref) {
				s.serveForm(w, r, &form{Kind: k, Tenant: r.PathValue("tenant"), Target: ref.Name})
			}))
		}
	}
}

// serveForm shows or submits a form. After a refusal, it shows the form again with the user's input.
func (s *server) serveForm(w http.ResponseWriter, r *http.Request, f *form) {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	if r.ParseForm() != nil {
		s.fail(w, http.StatusBadRequest, "The input is too long or malformed", "go back, and correct it")
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), actionTimeout)
	defer cancel()
	f.values = r.PostForm // A link must not fill in a form.
	req := request{kind: environments, form: f}
	err := s.chooseTenant(ctx, f, r.Form.Get("tenant"))
	if r.Header.Get("Accept") == eventStream { // The browser updates only the rest of the page, so the form needs no content.
		s.stream(r.Context(), w, req)
		return
	}
	submitted := r.Method == http.MethodPost
	if err == nil {
		err = f.open(ctx, s.caller, submitted)
	}
	if err == nil && submitted {
		var name string
		name, err = f.Kind.submit(ctx, s.caller, f)
		if err == nil {
			http.Redirect(w, r, s.root+f.pathOf(name), http.StatusSeeOther) //nolint:gosec,nolintlint // The API server has accepted both names.
			return
		}
	}
	if err != nil {
		f.Problem = explain(err)
	}
	if f.Kind == createForm {
		f.Problem = createTerms.Replace(f.Problem)
	}
	s.writePage(w, statusOf(err), req, s.store.snapshot(), claimResult{})
}

// chooseTenant sets the tenant of a new environment, and rejects a viewer.
func (s *server) chooseTenant(ctx context.Context, f *form, requested string) error {
	now := s.store.loaded(ctx)
	f.Tenants = now.writableTenants()
	f.Tenant = cmp.Or(f.Tenant, requested, cmp.Or(f.Tenants...))
	tenant := now.tenant(f.Tenant)
	if tenant == nil || now.audience.isViewerIn(f.Tenant) {
		return cmp.Or(now.problem, errReadOnly)
	}
	f.largest = tenant.perEnvironment
	f.member = tenant.perPerson != nil && s.caller.InTeam(ctx, names.TenantNamespace(f.Tenant))
	return nil
}

// open loads the form. It rejects a submitted form that was opened for an earlier environment of the same name.
func (f *form) open(ctx context.Context, c *client.Client, submitted bool) error {
	if f.Target != "" {
		e, err := client.Get[steading.Environment](ctx, c, client.Ref{Resource: client.Environments, Namespace: names.TenantNamespace(f.Tenant), Name: f.Target})
		switch {
		case kerrors.IsNotFound(err) && f.Kind == cloneForm:
			e = &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: names.TenantNamespace(f.Tenant), Name: f.Target}}
		case kerrors.IsNotFound(err):
			return fmt.Errorf("environment %s no longer exists", f.Target)
		case err != nil:
			return err
		case submitted && f.Value("uid") != string(e.UID):
			return fmt.Errorf("another environment has taken the name %s since you opened this form, so nothing was changed", f.Target)
		case e.DeletionTimestamp != nil && !isBlockedByBackup(e):
			return errors.New("the environment is being deleted")
		}
		f.Environment = e
	}
	err := f.Kind.load(ctx, c, f)
	f.Open = err == nil
	return err
}
