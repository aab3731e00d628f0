package forge

import (
	"context"
	"fmt"
	"net/http"
)

// IsPrivate reports whether only the repository's members can read it. An internal repository, which every user of the forge or of the
// enterprise can read, is not private.
func (p *PullRequest) IsPrivate(ctx context.Context) (bool, error) {
	var repository struct {
		// Private is missing on GitLab, and is true for an internal repository on GitHub. Visibility is missing on Gitea and Forgejo.
		Private    bool   `json:"private"`
		Visibility string `json:"visibility"`
	}
	if _, err := p.send(ctx, http.MethodGet, p.path(""), nil, &repository); err != nil {
		return false, fmt.Errorf("cannot read the visibility of %s: %w", p.Repository, err)
	}
	return repository.Visibility == "private" || repository.Visibility == "" && repository.Private, nil
}
