package main

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"text/template"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

//go:embed testdata/*.tmpl
var stackTemplates embed.FS

// A shape describes a stack of web servers. The last server is named web, and serves the value of a variable.
type shape struct {
	Count int
	// Chained makes each service depend on the previous service. Checked and Volumes give each service a health check and a volume.
	Chained, Checked, Volumes bool
	// Variables gives all services an env_file with 100 variables.
	Variables bool
}

// A side is a way to deploy a stack. Its value is the name of its template.
type side string

const (
	withSteading side = "compose.tmpl"
	withKubectl  side = "plain.tmpl"
)

// A timedStack is a stack on one side of the comparison. Its exported fields are the input of the side's template.
type timedStack struct {
	shape
	Image, Namespace string

	run          *kubernetesRun
	side         side
	name, folder string
	edition      int
}

type stackService struct{ Name, After, Value string }

func (k *kubernetesRun) newStack(on side, of shape) *timedStack {
	k.next++
	s := &timedStack{shape: of, Image: k.image, run: k, side: on, name: fmt.Sprint("run", k.next)}
	s.folder = filepath.Join(k.Plane.Dir(), "stacks", s.name)
	s.Namespace = names.EnvironmentNamespace(stackTenant, s.name)
	if on == withKubectl {
		s.Namespace = "plain-" + s.name
	}
	k.running = append(k.running, s)
	return s
}

// Services returns the services in the order of their dependencies. Only web gets a new value in each edition.
func (s *timedStack) Services() []stackService {
	all := make([]stackService, s.Count)
	for i := range all {
		all[i] = stackService{Name: fmt.Sprint("s", i), Value: "constant"}
		if s.Chained && i > 0 {
			all[i].After = all[i-1].Name
		}
	}
	all[s.Count-1].Name = "web"
	all[s.Count-1].Value = fmt.Sprint("edition", s.edition)
	return all
}

func (s *timedStack) render() (string, error) {
	t, err := template.ParseFS(stackTemplates, "testdata/"+string(s.side))
	if err != nil {
		return "", err
	}
	var text strings.Builder
	err = t.Execute(&text, s)
	return text.String(), err
}

// writeNext writes the files of the next edition.
func (s *timedStack) writeNext() error {
	s.edition++
	text, err := s.render()
	if err != nil {
		return err
	}
	if s.side == withKubectl {
		return writeFiles(s.folder, map[string]string{"plain.yaml": text})
	}
	files := map[string]string{"compose.yaml": text}
	if s.Variables {
		for i := range 100 {
			files["variables.env"] += fmt.Sprintf("VARIABLE_%d=setting%d\n", i, i)
		}
	}
	return writeFiles(s.folder, files)
}

// deploy creates or changes the stack, checks that the new value is served, and returns the time of the command.
func (s *timedStack) deploy(ctx context.Context) (time.Duration, error) {
	if err := s.writeNext(); err != nil {
		return 0, err
	}
	took, err := s.run.timed(ctx, fmt.Sprintf("edition %d of %s", s.edition, s.Namespace), func() error { return s.apply(ctx) })
	if err != nil {
		return 0, err
	}
	want := fmt.Sprint("edition", s.edition)
	if s.Variables {
		want += "setting99"
	}
	return took, s.expect(ctx, "wget -qO- http://127.0.0.1:8080/value", want)
}

func (s *timedStack) apply(ctx context.Context) error {
	if s.side == withSteading {
		return s.plugin(ctx, "up stack/NAME --cpu 4 --memory 4Gi --storage 20Gi")
	}
	if _, err := s.run.kubectl.run(ctx, s.folder, "apply --server-side -f plain.yaml"); err != nil {
		return err
	}
	return s.awaitDeployments(ctx)
}

// awaitDeployments waits on one watch until each Deployment has only its new pod, and that pod is available.
func (s *timedStack) awaitDeployments(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, stackTimeout)
	defer cancel()
	w, err := s.run.watcher.Watch(ctx, &appsv1.DeploymentList{}, client.InNamespace(s.Namespace))
	if err != nil {
		return err
	}
	defer w.Stop()
	available := map[string]bool{}
	for event := range w.ResultChan() {
		d, ok := event.Object.(*appsv1.Deployment)
		if !ok {
			break
		}
		delete(available, d.Name)
		if st := d.Status; st.ObservedGeneration == d.Generation && st.Replicas == 1 && st.UpdatedReplicas == 1 && st.AvailableReplicas == 1 {
			available[d.Name] = true
		}
		if len(available) == s.Count {
			return nil
		}
	}
	return errors.Join(fmt.Errorf("only %d of %d Deployments in %s became available", len(available), s.Count, s.Namespace), ctx.Err())
}

// plugin runs kubectl steading in the stack's directory.
func (s *timedStack) plugin(ctx context.Context, line string) error {
	_, err := s.run.plugin.run(ctx, s.folder, line)
	return err
}

// shell runs a script in the service web, and returns its output.
func (s *timedStack) shell(ctx context.Context, script string) (string, error) {
	if s.side == withKubectl {
		return s.run.kubectl.run(ctx, s.folder, "exec -n "+s.Namespace+" deployment/web -- sh -ec", script)
	}
	return s.run.plugin.run(ctx, s.folder, "exec stack/NAME web -- sh -ec", script)
}

func (s *timedStack) expect(ctx context.Context, script, want string) error {
	have, err := s.shell(ctx, script)
	if err == nil && have != want {
		return fmt.Errorf("in %s, %s prints %q instead of %q", s.Namespace, script, have, want)
	}
	return err
}

// stop removes the stack's pods, which is about ten seconds faster than removing its namespace.
func (s *timedStack) stop(ctx context.Context) error {
	if s.side == withSteading {
		return s.plugin(ctx, "stop stack/NAME")
	}
	if err := s.run.admin.DeleteAllOf(ctx, &appsv1.Deployment{}, client.InNamespace(s.Namespace)); err != nil {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, settlePoll, settleTimeout, true, func(ctx context.Context) (bool, error) {
		pods := &corev1.PodList{}
		err := s.run.admin.List(ctx, pods, client.InNamespace(s.Namespace))
		return len(pods.Items) == 0, err
	})
}

// remove deletes the stack with its namespace.
func (s *timedStack) remove(ctx context.Context) (err error) {
	if s.side == withSteading {
		_, err = s.run.plugin.run(ctx, "", "delete --yes --skip-backup --ignore-not-found stack/"+s.name)
	} else {
		_, err = s.run.kubectl.run(ctx, "", "delete namespace --ignore-not-found "+s.Namespace)
	}
	return err
}
