package runnerobjects

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/providers/forgejo/api"
	"github.com/steading-dev/steading/test/fakes/forgejo"
	"github.com/steading-dev/steading/test/fakes/forgejo/onejob"
)

// TestATargetedRunnerFinishesItsJob runs the runner with the arguments and files of its pod.
func TestATargetedRunnerFinishesItsJob(t *testing.T) {
	for name, tc := range map[string]struct {
		fault         forgejo.FaultKind
		payload, want string
		timeout       int32
	}{
		"FailedFetch":      {fault: forgejo.FaultUnavailable, want: forgejo.StatusSuccess},
		"LostAnswer":       {fault: forgejo.FaultLost, want: forgejo.StatusSuccess},
		"FourHours":        {payload: "sleep: 4h", timeout: 21600, want: forgejo.StatusSuccess},
		"FourHoursTooLong": {payload: "sleep: 4h", timeout: 11400, want: forgejo.StatusCancelled},
	} {
		t.Run(name, func(t *testing.T) {
			must := func(errs ...error) {
				t.Helper()
				if err := errors.Join(errs...); err != nil {
					t.Fatal(err)
				}
			}
			server := forgejo.New(forgejo.Options{})
			srv := httptest.NewServer(server)
			defer srv.Close()
			must(server.AddUser("root", true), server.AddRepository("root", "web", false), server.SetToken("pat", "root", "all"))
			if tc.fault != "" {
				must(server.SetFault(forgejo.Fault{Route: forgejo.RouteFetchSingleTask, Kind: tc.fault, Times: 1}))
			}
			_, err := server.Queue(forgejo.NewJob{Repository: "root/web", Labels: []string{"docker"}, Payload: tc.payload})
			must(err)
			c, err := api.New(api.Config{URL: srv.URL, Token: "pat", Scope: api.Instance()})
			must(err)
			r, err := c.Register(t.Context(), "runner", "")
			must(err)

			mg := instance(t, pod(t, plainPod), targeted)
			p := &mg.Spec.ForProvider
			p.Config.Forgejo.URL, p.Config.JobTimeoutSeconds, p.Job.Handle = srv.URL, tc.timeout, server.Jobs()[0].Handle
			spec := jobFor(t, mg, r.UUID).Spec.Template.Spec
			o, _, err := onejob.Parse(spec.Containers[0].Args)
			must(err)
			for _, f := range spec.Volumes[1].Secret.Items {
				if credentialsFolder+"/"+f.Path == o.ConfigFile {
					must(o.Configure(Credentials(mg, sample).Data[f.Key]))
				}
			}
			o.Token, o.Clock = r.Token, fastClock(t.Context())
			must(onejob.Run(t.Context(), o))
			if have := server.Jobs()[0].Status; have != tc.want {
				t.Errorf("the job is %s, want %s", have, tc.want)
			}
		})
	}
}

func TestAJobSucceedsDespiteAFiveMinuteServerOutage(t *testing.T) {
	for configured, want := range map[bool]string{true: forgejo.StatusSuccess, false: forgejo.StatusRunning} {
		synctest.Test(t, func(t *testing.T) {
			server := forgejo.New(forgejo.Options{})
			err := errors.Join(server.AddUser("root", true), server.AddRepository("root", "web", false), server.SetToken("pat", "root", "all"))
			_, queued := server.Queue(forgejo.NewJob{Repository: "root/web", Labels: []string{"docker"}, Payload: "sleep: 2s"})
			direct := &http.Client{Transport: outage{server, time.Now().Add(time.Second), 5 * time.Minute}}
			request := httptest.NewRequest(http.MethodPost, "/api/v1/admin/actions/runners", strings.NewReader(`{"name":"one","ephemeral":true}`))
			request.Header.Set("Authorization", "token pat")
			answer := httptest.NewRecorder()
			server.ServeHTTP(answer, request)
			var r struct{ UUID, Token string }
			err = errors.Join(err, queued, json.NewDecoder(answer.Body).Decode(&r))

			o := onejob.Options{URL: "http://forgejo.test", UUID: r.UUID, Token: r.Token, Labels: []string{"docker:host"}, Client: direct}
			if configured {
				err = errors.Join(err, o.Configure(Credentials(instance(t, pod(t, plainPod)), sample).Data[configKey]))
			}
			if err := errors.Join(err, onejob.Run(t.Context(), o)); err != nil {
				t.Fatal(err)
			}
			if have := server.Jobs()[0].Status; have != want {
				t.Errorf("with the pool's settings %t: the job is %s, want %s", configured, have, want)
			}
		})
	}
}

// An outage is a transport that passes requests to an in-process server, except during a period of simulated downtime.
type outage struct {
	server http.Handler
	from   time.Time
	lasts  time.Duration
}

func (o outage) RoundTrip(r *http.Request) (*http.Response, error) {
	if since := time.Since(o.from); since >= 0 && since < o.lasts {
		return nil, errors.New("connection refused")
	}
	answer := httptest.NewRecorder()
	o.server.ServeHTTP(answer, r)
	return answer.Result(), nil
}

// fastClock advances an hour each millisecond.
func fastClock(ctx context.Context) *clocktesting.FakeClock {
	c := clocktesting.NewFakeClock(time.Now())
	go func() {
		for ; ctx.Err() == nil; time.Sleep(time.Millisecond) {
			c.Step(time.Hour)
		}
	}()
	return c
}

func TestTheCDROMHasABusThatTheArchitectureHas(t *testing.T) {
	for architecture, want := range map[string]string{"amd64": "cdrom: {}", "arm64": "bus: scsi", "s390x": "bus: scsi"} {
		o, err := Of(instance(t, vm(t, strings.Replace(plainVM, "domain:", "architecture: "+architecture+", domain:", 1))), sample.UUID)
		if err != nil {
			t.Fatal(err)
		}
		if have, err := yaml.Marshal(o); err != nil || !strings.Contains(string(have), want) {
			t.Errorf("%s: want %q in %s: %v", architecture, want, have, err)
		}
	}
}

func TestATemplateWithoutSpecIsRejectedWithAnExample(t *testing.T) {
	_, err := Of(instance(t, pod(t, "containers: [{name: job, image: node}]")), sample.UUID)
	if err == nil || !strings.Contains(err.Error(), "write the template as {spec: {containers:") {
		t.Error(err)
	}
}

func TestDockerNeedsAPrivilegedNamespace(t *testing.T) {
	c := instance(t, pod(t, plainPod), withCacheAndDocker).Spec.ForProvider.Config
	if err := Check(c, nil); err == nil || !strings.Contains(err.Error(), "spec.pod.docker: the Docker daemon is privileged") {
		t.Errorf("without the operator's label: %v", err)
	}
	if err := Check(c, map[string]string{"pod-security.kubernetes.io/enforce": "privileged"}); err != nil {
		t.Errorf("with it: %v", err)
	}
}

func TestACacheMeetsTheStrictestStandard(t *testing.T) {
	spec, err := CachePod("acme-linux", instance(t, pod(t, plainPod), withCacheAndDocker).Spec.ForProvider.Config)
	j := &batchv1.Job{}
	j.Spec.Template.Spec = spec
	if err := errors.Join(err, allowed(j, map[string]string{"pod-security.kubernetes.io/enforce": "restricted"})); err != nil {
		t.Error(err)
	}
}
