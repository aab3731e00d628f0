package trace

import (
	"fmt"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/forge"
)

// Annotations in which the preview command records the pull request that an environment runs.
const (
	// AnnotationPullRequest is the pull request's URL.
	AnnotationPullRequest = names.AnnotationPullRequest
	// AnnotationCommit is the last commit that was applied.
	AnnotationCommit = names.LabelPrefix + "commit"
	// AnnotationBranch is the pull request's source branch.
	AnnotationBranch = names.LabelPrefix + "branch"
	// AnnotationFork is "true" if the source branch is in another repository.
	AnnotationFork = names.LabelPrefix + "fork"
)

// A Preview holds the pull request, branch and commit that a preview environment runs. Branch and Commit have an empty Value if they were
// not recorded.
type Preview struct {
	PullRequest, Branch, Commit Fact
}

// PreviewOf returns an environment's preview information, or nil if it is not a preview. The annotations are untrusted, because any user
// who works in an environment can write them. All links are therefore built from the parsed URL of the pull request.
func PreviewOf(e *steading.Environment) *Preview {
	pages, err := forge.PagesOf(e.Annotations[AnnotationPullRequest])
	if err != nil {
		return nil
	}
	branch, commit := e.Annotations[AnnotationBranch], e.Annotations[AnnotationCommit]
	p := &Preview{
		PullRequest: Fact{Name: "Pull request", Value: fmt.Sprintf("#%d", pages.Number()), URL: pages.PullRequest()},
		Branch:      Fact{Name: "Branch", Value: branch, URL: pages.Branch(branch)},
		Commit:      Fact{Name: "Commit", Value: fmt.Sprintf("%.7s", commit), URL: pages.Commit(commit)},
	}
	if branch != "" && e.Annotations[AnnotationFork] == "true" {
		p.Branch = Fact{Name: p.Branch.Name, Value: branch + " in a fork"}
	}
	if commit != "" && e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonRolledBack {
		p.Commit.Value += ", rolled back"
	}
	return p
}

// Facts returns the pull request, the branch and the commit, as far as they are known. A nil Preview has none.
func (p *Preview) Facts() []Fact {
	if p == nil {
		return nil
	}
	return slices.DeleteFunc([]Fact{p.PullRequest, p.Branch, p.Commit}, func(f Fact) bool { return f.Value == "" })
}

// String returns the pull request's number and the commit.
func (p *Preview) String() string {
	return strings.TrimSpace(p.PullRequest.Value + " " + p.Commit.Value)
}
