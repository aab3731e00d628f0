package clone

import (
	"context"
	"errors"
	"strings"

	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/capability"
	"github.com/go-git/go-git/v5/plumbing/transport"
	"github.com/go-git/go-git/v5/plumbing/transport/http"
	gitssh "github.com/go-git/go-git/v5/plumbing/transport/ssh"
	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/agent/clone/pack"
)

func init() {
	// Disable only thin packs. By default go-git also disables multi_ack, and Azure DevOps rejects clients without multi_ack.
	transport.UnsupportedCapabilities = []capability.Capability{capability.ThinPack}
	gitssh.DefaultSSHConfig = nil
}

type sshAuth struct{ config *ssh.ClientConfig }

func (sshAuth) Name() string                               { return "ssh" }
func (sshAuth) String() string                             { return "ssh" }
func (a sshAuth) ClientConfig() (*ssh.ClientConfig, error) { return a.config, nil }

func (b *goGitTree) auth() (auth transport.AuthMethod, err error) {
	if b.bySSH() {
		config, err := b.secret.sshConfig(b.repoURL)
		return sshAuth{config}, err
	}
	if password := b.secret.read(keyPassword); password != "" && b.scheme == "https" {
		auth = &http.BasicAuth{Username: b.secret.username(b.repoURL), Password: password}
	}
	return auth, nil
}

// remote returns a remote with the claim's URL. The clone's own remote may have been changed to another server, which must not receive the
// credential.
func (b *goGitTree) remote(s *store) *git.Remote {
	return git.NewRemote(s, &config.RemoteConfig{Name: "origin", URLs: []string{strings.TrimSuffix(b.text, "/")}})
}

func (b *goGitTree) fetch(ctx context.Context, refspecs ...string) error {
	auth, err := b.auth()
	if err = errors.Join(err, b.open()); err != nil {
		return err
	}
	b.repo = nil // The cached repository would miss the new pack.
	o := &git.FetchOptions{
		Auth: auth, CABundle: []byte(b.secret.read(keyCA)), Tags: git.NoTags, Progress: &progress{log: b.log, password: b.secret.read(keyPassword)},
	}
	for _, spec := range refspecs {
		o.RefSpecs = append(o.RefSpecs, config.RefSpec(spec))
	}
	s := newStore(b.dir)
	if err = b.remote(s).FetchContext(ctx, o); errors.Is(err, pack.ErrThin) {
		s.hideRefs = true
		err = b.remote(s).FetchContext(ctx, o)
	}
	if errors.Is(err, git.NoErrAlreadyUpToDate) || errors.Is(err, transport.ErrEmptyRemoteRepository) {
		return nil
	}
	return err
}

func (b *goGitTree) list(ctx context.Context) ([]*plumbing.Reference, error) {
	auth, err := b.auth()
	if err != nil {
		return nil, err
	}
	refs, err := b.remote(newStore(b.dir)).ListContext(ctx, &git.ListOptions{Auth: auth, CABundle: []byte(b.secret.read(keyCA))})
	if errors.Is(err, transport.ErrEmptyRemoteRepository) {
		err = nil
	}
	return refs, err
}

func (b *goGitTree) fetchCommit(ctx context.Context, hash string) error {
	if err := b.fetch(ctx, "+"+hash+":"+fetchedCommit); !errors.Is(err, git.ErrExactSHA1NotSupported) {
		return err
	}
	refs, err := b.list(ctx)
	if err != nil {
		return err
	}
	for _, r := range refs {
		if r.Hash().String() == hash {
			return b.fetch(ctx, "+"+r.Name().String()+":"+fetchedCommit)
		}
	}
	return errNotByHash
}

func (b *goGitTree) defaultBranch(ctx context.Context) (string, error) {
	refs, err := b.list(ctx)
	for _, r := range refs {
		if r.Name() == plumbing.HEAD {
			return strings.TrimPrefix(r.Target().String(), heads), nil
		}
	}
	return "", err
}
