package preview

import (
	"context"
	"fmt"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/forge"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// previewStatus is the status of a commit's preview, as it is reported on the pull request.
type previewStatus struct {
	outcome forge.Outcome
	links   []steading.Address
	// cause is the end of a failed job's output.
	cause string
	// logs is a paragraph that leads to the logs of a failed preview, or empty.
	logs string
	// differences lists how the preview differs from the commit.
	differences differences
}

var descriptions = map[forge.Outcome]string{forge.Pending: "Building", forge.Success: "Ready", forge.Failure: "Failed", forge.Canceled: "Canceled"}

// report updates the pull request comment and the commit status.
func (o *Options) report(ctx context.Context, t *attempt, n previewStatus) error {
	return t.write(ctx, func() error {
		target := o.Job.Log
		if n.outcome == forge.Success {
			target = n.links[0].URL
		}
		o.setStatus(ctx, t.state, n.outcome, descriptions[n.outcome], target)
		return o.Job.SetComment(ctx, forge.Comment{Key: commentKeyOf(o.name()), Text: o.comment(t.state.Head, n)})
	})
}

// setStatus sets the commit status. A failure is only a warning, since Gitea and Forgejo allow a fork's job to comment, but not to set a
// status.
func (o *Options) setStatus(ctx context.Context, of forge.State, outcome forge.Outcome, description, target string) {
	switch err := o.Job.SetStatus(ctx, of.Head, forge.Status{Name: o.title(), Outcome: outcome, Description: description, URL: target}); {
	case of.Fork && forge.IsForbidden(err):
		terminal.Say(o.Err, "Warning: the job's token may not set a commit status for a pull request from a fork. To get the status, give the job an access token.")
	case err != nil:
		terminal.Say(o.Err, "Warning: "+err.Error())
	}
}

// commentKeyOf returns the key of the comment of the preview with the given name.
func commentKeyOf(name string) string { return "steading preview " + name }

// comment returns the Markdown of the comment. Text that the pull request's author controls appears only in code blocks.
func (o *Options) comment(commit string, n previewStatus) string {
	head := fmt.Sprintf("**%s**: %s, commit %s", o.title(), strings.ToLower(descriptions[n.outcome]), commit)
	if o.Job.Log != "" {
		head += " ([log](" + o.Job.Log + "))"
	}
	parts := append([]string{head}, n.differences.paragraphs()...)
	var list []string
	for _, link := range n.links {
		list = append(list, "- "+link.Name+": <"+link.URL+">")
	}
	if n.outcome == forge.Failure {
		if len(parts) > 1 { // Separate the code blocks with text, or Markdown would merge them.
			parts = append(parts, "The job failed with:")
		}
		parts = append(parts, asCode(n.cause))
	}
	if n.logs != "" {
		parts = append(parts, n.logs)
	}
	if len(list) > 0 && n.outcome != forge.Success {
		parts = append(parts, "These URLs may still serve an earlier commit:")
	}
	if len(list) > 0 {
		parts = append(parts, strings.Join(list, "\n"))
	}
	if n.outcome == forge.Pending { // A runner may kill a canceled job before the job can update the comment.
		parts = append(parts, "If the job was canceled or is no longer running, run it again, or push a commit.")
	}
	if n.outcome == forge.Success {
		parts = append(parts, fmt.Sprintf("The environment `%s` is deleted when this pull request is closed, or after %s without a commit.", o.name(), o.Settings.ExpireAfter))
	}
	return strings.Join(parts, "\n\n")
}

// asCode formats text as an indented code block. Unlike with a fenced block, no line can end the block, and no line can start with a GitLab
// quick action.
func asCode(text string) string {
	var lines []string
	for line := range strings.SplitSeq(strings.TrimSpace(text), "\n") {
		lines = append(lines, "    "+terminal.Plain(line))
	}
	return strings.Join(lines, "\n")
}
