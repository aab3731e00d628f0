package webui

import (
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/gitops"
)

// editorOf returns a sentence about who can change a claim's fields, and how. The sentence may end in a command.
func editorOf(claim client.Claim, s trace.Summary, users usernames) string {
	const cannot = "Settings cannot be changed in the web UI. "
	who := "An owner of the tenant " + s.Tenant
	editor := trace.EditorOf(claim)
	switch e, isEnvironment := claim.(*steading.Environment); {
	case editor == trace.ActorOperator:
		who = "The platform's operator"
	case isEnvironment && e.Spec.Person != "":
		who = "The user " + users.Short(e.Spec.Person) + ", or an owner of the tenant " + s.Tenant + ","
	}
	switch {
	case editor == trace.ActorAuthor:
		return cannot + "The author of the pull request can change them by pushing a commit."
	case editor == trace.ActorCommitter:
		return cannot + "A user who can commit to its manifest in git can change them there, and " + string(gitops.ToolOf(claim)) + " applies the change."
	case claim.GetAnnotations()[names.AnnotationProject] != "":
		return cannot + who + " can change them in the project's files or with flags, and then run this command in the project's directory: kubectl steading up " + s.Argument()
	default:
		return cannot + who + " can change them with this command: kubectl edit " + strings.ToLower(s.Kind) + " " + s.Name + " -n " + claim.GetNamespace()
	}
}
