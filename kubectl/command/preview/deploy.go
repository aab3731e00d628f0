package preview

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/cli/traceprint"
	"github.com/steading-dev/steading/kubectl/command/share"
	"github.com/steading-dev/steading/kubectl/command/up"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// earlierLinks returns the URLs of the existing preview. It ignores errors, which deploy reports later.
func (o *Options) earlierLinks(ctx context.Context) []steading.Address {
	c, err := o.connect(ctx)
	if err != nil {
		return nil
	}
	e, err := o.lookUp(ctx, c)
	if err != nil {
		return nil
	}
	return e.Status.Addresses
}

// deploy builds and runs the attempt's commit, and returns the preview's URLs.
func (o *Options) deploy(ctx context.Context, t *attempt, log *tail) ([]steading.Address, error) {
	ctx, cancel := t.untilSuperseded(ctx)
	defer cancel()
	c, err := o.connect(ctx)
	if err != nil {
		return nil, err
	}
	if o.details == nil {
		o.details = o.chooseDetails(ctx)
	}
	e, err := o.removeExpired(ctx, c)
	if err != nil {
		return nil, err
	}
	p, differences, err := o.readProject(ctx, t.state, log)
	t.differences = differences
	if err != nil {
		return nil, err
	}
	if len(o.exposed(p)) == 0 {
		return nil, errors.New("no service publishes a port for HTTP, so the preview would have no URL: choose a port with --expose SERVICE:PORT")
	}
	err = o.upFor(c, t, p, log).Run(ctx)
	if kerrors.IsAlreadyExists(err) { // Retry: another job created the environment during this job's build.
		err = o.upFor(c, t, p, log).Run(ctx)
	}
	t.differences.data = o.dataGaps(ctx, c)
	if err != nil {
		o.withdrawIfRefused(ctx, c, t, e.UID == "", log)
		return nil, err
	}
	return o.awaitLinks(ctx, c, e)
}

func (o *Options) upFor(c *client.Client, t *attempt, p *project.Project, log io.Writer) *up.Options {
	operation := &up.Options{
		Writer: applyenv.Writer{Caller: c, Streams: terminal.Streams{Out: log, Err: log}, Wait: true, Timeout: o.Timeout},
		Flags: up.Flags{
			Name: o.nameOf(o.Job.Number), Settings: o.Settings, Images: o.Images, Expose: o.exposed(p), DataFrom: o.DataFrom, NoSync: true, InCI: true,
			Build: up.Build{Builder: up.InCluster, Scope: names.BuilderScope(o.name()), Untrusted: !o.BuildSecrets, OwnImages: true},
		},
		Project: p,
		Details: o.details,
		Guard:   t.write,
		Amend: func(e *steading.Environment) {
			metav1.SetMetaDataAnnotation(&e.ObjectMeta, trace.AnnotationPullRequest, o.Job.URL())
			metav1.SetMetaDataAnnotation(&e.ObjectMeta, trace.AnnotationCommit, t.state.Head)
			metav1.SetMetaDataAnnotation(&e.ObjectMeta, trace.AnnotationBranch, t.state.Branch)
			metav1.SetMetaDataAnnotation(&e.ObjectMeta, trace.AnnotationFork, strconv.FormatBool(t.state.Fork))
			if !o.PrivateLogs {
				share.LogsWithMembers(&e.Spec.People)
			}
			if !o.StatesAccess && e.Spec.From != nil {
				metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationDefaultAccess, string(e.Spec.Expose.Access))
			}
			e.Spec.ExpireAt = &metav1.Time{Time: time.Now().Add(steading.Period(o.Settings.ExpireAfter).Duration())}
			retryIfFailed(e, time.Now())
		},
	}
	operation.Settings.ExpireAfter = "" // Use spec.expireAt instead: ExpireAfter would count from the first commit.
	return operation
}

// exposed returns the services of --expose. Without that flag, it returns each service that publishes an HTTP port, with its first such
// port.
func (o *Options) exposed(p *project.Project) (all []string) {
	if len(o.Expose) > 0 {
		return o.Expose
	}
	for _, name := range p.Compose.ServiceNames() {
		s := p.Compose.Services[name]
		for _, port := range s.Ports {
			if s.GetScale() > 0 && port.Protocol != "udp" && !compose.NotHTTP(int32(port.Target)) { //nolint:gosec // Ports fit in int32.
				all = append(all, fmt.Sprintf("%s:%d", name, port.Target))
				break
			}
		}
	}
	return all
}

// awaitLinks waits for routes and certificates, which up does not wait for, because a reviewer may open the link immediately.
func (o *Options) awaitLinks(ctx context.Context, c *client.Client, e *steading.Environment) ([]steading.Address, error) {
	settled := []trace.State{trace.Good, trace.Off}
	_, err := traceprint.Await(ctx, c, e, o.Timeout, o.details, func(now *trace.Chain) bool {
		if claim, ok := now.Claim.(*steading.Environment); ok {
			e = claim
		}
		exposed := e.Status.GetCondition(steading.ConditionExposed)
		return slices.Contains(settled, trace.StateOf(exposed)) && !trace.AwaitsCertificate(e) || trace.Fails(exposed)
	})
	exposed := e.Status.GetCondition(steading.ConditionExposed)
	late := ctx.Err() == nil && trace.AwaitsCertificate(e) // Report the links even if the certificate is late.
	if links := e.Status.Addresses; (err == nil || late) && len(links) > 0 && trace.StateOf(exposed) == trace.Good {
		return links, nil
	}
	return nil, errors.Join(err, fmt.Errorf("%s is running, but has no URL: %s", client.NameOf(e), exposed.Message))
}
