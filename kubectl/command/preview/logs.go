package preview

import (
	"context"
	"fmt"
	"io"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// chooseDetails returns the writer for the output that can quote a service's log, and with it the seed's data. That is the job's output
// only in a private repository, and never the comment, which the forge also sends by mail.
func (o *Options) chooseDetails(ctx context.Context) io.Writer {
	why := "--private-logs is set"
	if !o.PrivateLogs {
		switch private, err := o.Job.IsPrivate(ctx); {
		case private:
			return o.Err
		case err != nil:
			why = "the job " + err.Error()
		default:
			why = "the repository is not private"
		}
	}
	terminal.Sayf(o.Err, "This output omits the progress and the logs of the services, because %s.", why)
	return io.Discard
}

// whereToReadLogs returns a paragraph of Markdown that leads to the preview's logs, or "" if there is no preview.
func (o *Options) whereToReadLogs(ctx context.Context) string {
	c, err := o.connect(ctx)
	if err != nil {
		return ""
	}
	e, err := o.lookUp(ctx, c)
	if err != nil || e.UID == "" || e.DeletionTimestamp != nil {
		return ""
	}
	if login := o.loginURL(ctx, c); login != "" {
		return fmt.Sprintf("The preview's status and logs are in [the web UI](%s/%s/%s/%s), which requires sign-in.", login, client.Environments.Resource, client.TenantOf(e), e.Name)
	}
	return fmt.Sprintf("To see the status and the logs of `%s`, run `kubectl steading ui`.", client.NameOf(e))
}

// loginURL returns the URL of the login service, which hosts the web UI. It returns "" if there is none, or if the job has a kubeconfig that
// may not read the platform's settings.
func (o *Options) loginURL(ctx context.Context, c *client.Client) string {
	if o.login != "" {
		return o.login
	}
	config, err := client.Get[runtimev1.ClusterProviderConfig](ctx, c, client.Ref{
		Resource: runtimev1.GroupVersion.WithResource("clusterproviderconfigs"), Name: names.DefaultProviderConfig,
	})
	if err != nil || config.Spec.Gate == nil {
		return ""
	}
	return config.Spec.Gate.LoginURL
}
