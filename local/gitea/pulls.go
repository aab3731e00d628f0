package gitea

import (
	"context"
	"fmt"
	"net/http"
)

// Commit writes files to a branch, and returns the commit. If from is not empty, the branch is created from it.
func (r Repository) Commit(ctx context.Context, branch, from string, files map[string]string) (string, error) {
	type file struct {
		Operation string `json:"operation"`
		Path      string `json:"path"`
		Content   []byte `json:"content"`
	}
	body := struct {
		Branch    string `json:"branch"`
		NewBranch string `json:"new_branch,omitempty"`
		Files     []file `json:"files"`
	}{Branch: branch}
	if from != "" {
		body.Branch = from
		body.NewBranch = branch
	}
	for path, content := range files {
		body.Files = append(body.Files, file{"upload", path, []byte(content)})
	}
	var answer struct {
		Commit struct {
			SHA string `json:"sha"`
		} `json:"commit"`
	}
	err := r.server.Call(ctx, http.MethodPost, "/repos/"+r.Name+"/contents", body, &answer)
	return answer.Commit.SHA, err
}

// A PullRequest is a pull request against the branch main.
type PullRequest struct {
	Repository `json:"-"`

	Number int `json:"number"`
}

// Open opens a pull request for a branch.
func (r Repository) Open(ctx context.Context, branch, title string) (PullRequest, error) {
	p := PullRequest{Repository: r}
	err := r.server.Call(ctx, http.MethodPost, "/repos/"+r.Name+"/pulls", map[string]string{"head": branch, "base": "main", "title": title}, &p)
	return p, err
}

// SetState sets the pull request's state to "open" or "closed".
func (p PullRequest) SetState(ctx context.Context, state string) error {
	return p.server.Call(ctx, http.MethodPatch, fmt.Sprintf("/repos/%s/pulls/%d", p.Name, p.Number), map[string]string{"state": state}, nil)
}

// Comments returns the text of each comment on the pull request.
func (p PullRequest) Comments(ctx context.Context) (texts []string, _ error) {
	var all []struct {
		Body string `json:"body"`
	}
	err := p.server.Call(ctx, http.MethodGet, fmt.Sprintf("/repos/%s/issues/%d/comments", p.Name, p.Number), nil, &all)
	for _, c := range all {
		texts = append(texts, c.Body)
	}
	return texts, err
}

// Status returns the state and the URL of the named commit status, separated by a space, or "" if the commit has no such status.
func (r Repository) Status(ctx context.Context, commit, name string) (string, error) {
	var combined struct {
		Statuses []struct {
			Context string `json:"context"`
			Status  string `json:"status"`
			URL     string `json:"target_url"`
		} `json:"statuses"`
	}
	err := r.server.Call(ctx, http.MethodGet, "/repos/"+r.Name+"/commits/"+commit+"/status", nil, &combined)
	for _, s := range combined.Statuses {
		if s.Context == name {
			return s.Status + " " + s.URL, nil
		}
	}
	return "", err
}
