package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
)

const (
	pageTenant = "crowd"
	// pageChanges is the number of environments that are changed. They fill the first page of the list, where broken environments come
	// first.
	pageChanges = 100
	// mostPeople is the maximum number of members and viewers that one Tenant can name.
	mostPeople = 128
)

var errPageFull = errors.New("the page is full")

type pageOptions struct {
	People       int `name:"page-people" default:"100" help:"How many people have the hosted page open."`
	Environments int `name:"page-environments" default:"1000" help:"How many environments each of them sees."`
}

// A pageBench holds a platform that runs the login service, and the cookies of the signed-in users.
type pageBench struct {
	*platform.Platform
	admin   client.Client
	cookies []string
}

func (o pageOptions) measure(ctx context.Context) (*figures.Page, error) {
	if o.People < 25 || o.People > mostPeople || o.Environments < pageChanges {
		return nil, fmt.Errorf("cannot measure the hosted page: give 25 to %d people, and at least %d environments", mostPeople, pageChanges)
	}
	p, err := platform.Start(ctx, platform.Options{Name: "page", Providers: []string{platform.Provider}, Progress: func(line string) { say("%s", line) }})
	if err != nil {
		return nil, err
	}
	defer p.Stop() //nolint:errcheck // Anything still running exits with this process.
	ctx, closePages := context.WithCancel(ctx)
	defer closePages()
	b, f := &pageBench{Platform: p}, &figures.Page{People: o.People, Environments: o.Environments, Changes: pageChanges}
	f.Circumstances, err = circumstances(ctx, p)
	if err != nil {
		return nil, err
	}
	for _, step := range []func(context.Context, *figures.Page) error{b.signIn, b.fill, b.watchLists, b.exhaust} {
		if err := step(ctx, f); err != nil {
			return nil, err
		}
	}
	f.Machine.LoadAtEnd = loadAverage()
	return f, nil
}

func (b *pageBench) signIn(ctx context.Context, f *figures.Page) error {
	admin, err := harness.Client(b.Plane.Config())
	if err != nil {
		return err
	}
	b.admin = admin
	operator, err := harness.NewPluginUser(ctx, b.Plane, "operator", "steading:operators")
	if err := errors.Join(err, b.StartLogin(ctx), makeTenant(ctx, admin, pageTenant)); err != nil {
		return err
	}
	say("inviting %d people", f.People)
	var links []string
	for i := range f.People {
		invite := operator.Command(ctx, "invite", fmt.Sprint("person", i), "--tenant", pageTenant, "--role", []string{"member", "viewer"}[i%2])
		link, err := invite.Output()
		if err != nil {
			return fmt.Errorf("%s: %w", invite, err)
		}
		links = append(links, strings.TrimSpace(string(link)))
	}
	for _, link := range links {
		if err := eventually(ctx, "an invitation", func(ctx context.Context) (bool, error) { return b.accept(ctx, link) }); err != nil {
			return err
		}
	}
	// Wait for the roles of the last two users, who are the last member and the last viewer.
	return errors.Join(b.awaitRole(ctx, b.cookies[f.People-1]), b.awaitRole(ctx, b.cookies[f.People-2]))
}

func (b *pageBench) accept(ctx context.Context, link string) (bool, error) {
	answer, err := b.send(ctx, http.MethodPost, link, http.Header{"Origin": {b.Login()}})
	if err != nil {
		return false, err
	}
	defer answer.Body.Close() //nolint:errcheck // A close error does not matter after reading.
	cookie, _, _ := strings.Cut(answer.Header.Get("Set-Cookie"), ";")
	if cookie != "" {
		b.cookies = append(b.cookies, cookie)
	}
	return cookie != "", nil
}

func (b *pageBench) awaitRole(ctx context.Context, cookie string) error {
	return eventually(ctx, "a person's role", func(ctx context.Context) (bool, error) {
		answer, err := b.send(ctx, http.MethodGet, b.Login()+"/tenants/"+pageTenant, http.Header{"Cookie": {cookie}})
		if err != nil {
			return false, err
		}
		return answer.StatusCode == http.StatusOK, answer.Body.Close()
	})
}

func (b *pageBench) send(ctx context.Context, method, address string, header http.Header) (*http.Response, error) {
	r, err := http.NewRequestWithContext(ctx, method, address, nil)
	if err != nil {
		return nil, err
	}
	r.Header, r.URL.Host = header, "127.0.0.1:"+r.URL.Port()
	return (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
}

func crowded(i int) (namespace, name string) {
	return names.TenantNamespace(pageTenant), fmt.Sprint("env-", i)
}

// fill stores copies of a claim that ran. It stops Crossplane first, so that no resources are created for them.
func (b *pageBench) fill(ctx context.Context, f *figures.Page) error {
	say("storing %d environments", f.Environments)
	model, err := local.ReadObjects("test/scenarios/kubectl/scale/testdata/environment.yaml")
	if err := errors.Join(err, b.Plane.Supervisor.Stop("crossplane")); err != nil {
		return err
	}
	for i := range f.Environments {
		e := model[0].DeepCopy()
		namespace, name := crowded(i)
		e.SetNamespace(namespace)
		e.SetName(name)
		e.SetFinalizers(nil)
		unstructured.RemoveNestedField(e.Object, "spec", "resourceRef")
		if err := b.admin.Create(ctx, e); err != nil {
			return err
		}
		e.Object["status"] = model[0].DeepCopy().Object["status"]
		if err := b.admin.Status().Update(ctx, e); err != nil {
			return err
		}
	}
	return nil
}

// An openPage holds the last HTML that a web UI page's event stream has sent.
type openPage struct{ text atomic.Pointer[string] }

func (b *pageBench) open(ctx context.Context, cookie, path string) (*openPage, error) {
	answer, err := b.send(ctx, http.MethodGet, b.Login()+path, http.Header{"Cookie": {cookie}, "Accept": {"text/event-stream"}}) //nolint:bodyclose // The reader closes the body.
	if err != nil {
		return nil, err
	}
	if answer.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(answer.Body)
		_ = answer.Body.Close()
		if answer.StatusCode == http.StatusServiceUnavailable && strings.Contains(string(text), "The web UI is at capacity") {
			return nil, errPageFull
		}
		return nil, fmt.Errorf("%s answers %s: %s", path, answer.Status, text)
	}
	page := &openPage{}
	page.text.Store(new(""))
	go func() {
		defer answer.Body.Close() //nolint:errcheck // A close error does not matter after reading.
		events := bufio.NewScanner(answer.Body)
		for events.Buffer(nil, 1<<20); events.Scan(); {
			if line := events.Text(); strings.HasPrefix(line, `data: "`) {
				page.text.Store(&line)
			}
		}
	}()
	return page, nil
}

func awaitText(ctx context.Context, pages []*openPage, text string) error {
	for _, page := range pages {
		if err := eventually(ctx, "a page with "+text, func(context.Context) (bool, error) { return strings.Contains(*page.text.Load(), text), nil }); err != nil {
			return err
		}
	}
	return nil
}

// watchLists opens the list for all users at the same time, and lets them see environments change.
func (b *pageBench) watchLists(ctx context.Context, f *figures.Page) (err error) {
	say("%d people open the list", f.People)
	pages := make([]*openPage, f.People)
	var opening errgroup.Group
	for i, cookie := range b.cookies {
		opening.Go(func() (err error) {
			pages[i], err = b.open(ctx, cookie, "/environments")
			return err
		})
	}
	if err := opening.Wait(); err != nil {
		return err
	}
	if err := awaitText(ctx, pages, fmt.Sprintf(`All <span class=\"count\">%d<`, f.Environments)); err != nil {
		return err
	}
	say("%d environments change", pageChanges)
	for i := range pageChanges {
		e := harness.Environment(pageTenant, "")
		e.Namespace, e.Name = crowded(i)
		failed := fmt.Appendf(nil, `{"status": {"phase": "Failed", "message": "change %d."}}`, i)
		if err := b.admin.Status().Patch(ctx, e, client.RawPatch(types.MergePatchType, failed)); err != nil {
			return err
		}
	}
	if err := awaitText(ctx, pages, fmt.Sprintf("change %d.", pageChanges-1)); err != nil {
		return err
	}
	f.Pages = f.People
	f.MiB, err = loginPeak(b.Platform)
	return err
}

// exhaust opens the pages of individual environments until the login service rejects one.
func (b *pageBench) exhaust(ctx context.Context, f *figures.Page) (err error) {
	say("they open more pages")
	for ; ; f.Pages++ {
		_, name := crowded(f.Pages % f.Environments)
		page, err := b.open(ctx, b.cookies[f.Pages%f.People], "/environments/"+pageTenant+"/"+name)
		if errors.Is(err, errPageFull) {
			break
		}
		if err == nil {
			err = awaitText(ctx, []*openPage{page}, "Environment, created")
		}
		if err != nil {
			return err
		}
	}
	f.FullMiB, err = loginPeak(b.Platform)
	return err
}

// loginPeak returns the peak resident memory of the login service, in MiB.
func loginPeak(p *platform.Platform) (float64, error) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.Plane.Supervisor.Pid(platform.LoginAccount)))
	if err != nil {
		return 0, err
	}
	peak, err := kibibytes(status, "VmHWM")
	return peak / (1 << 20), err
}
