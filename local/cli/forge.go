package cli

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/steading-dev/steading/local/gitea"
	"github.com/steading-dev/steading/local/platform"
)

type forgeCommand struct{}

// Run requests that the supervisor start Gitea with a RunnerPool, and prints the progress.
func (forgeCommand) Run(ctx context.Context, s *state) error {
	if !s.responds(ctx) {
		return fmt.Errorf("cannot add a forge to platform %s: %w", s.name, errNotRunning)
	}
	return s.call(ctx, http.MethodPost, "/forge", nil, func(m message) error {
		if m.Line != "" {
			fmt.Println(m.Line)
		}
		if m.Error != "" {
			return errors.New(m.Error)
		}
		return nil
	})
}

const forgeAccess = `
Gitea: %s/%s/actions
Sign in as %s with the password %s. Its certificate is self-signed, so your browser will warn you.
Edit .gitea/workflows/ci.yaml there, and watch: kubectl get runnerpools -n tenant-demo -w`

const forgePreview = `
To get a preview, open this pull request. Its link appears in a comment: %s/%s/compare/main...%s`

// addForge implements the forge command, and returns the response's final message.
func (s *supervisor) addForge(ctx context.Context) message {
	s.busy.Lock()
	defer s.busy.Unlock()
	p := s.running()
	if p == nil {
		return message{Error: errNotRunning.Error(), Last: true}
	}
	m := message{Last: true}
	if err := p.StartForge(ctx); err != nil {
		m.Error = err.Error()
	}
	if f := p.Forge; f != nil {
		m.Line = fmt.Sprintf(forgeAccess, f.URL, f.Example.Name, gitea.Administrator, f.Password)
		if f.Shop.Name != "" {
			m.Line += fmt.Sprintf(forgePreview, f.URL, f.Shop.Name, platform.ShopBranch)
		}
	}
	return m
}
