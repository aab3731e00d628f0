package platform

import (
	"cmp"
	"context"
	_ "embed" // For forge.yaml and forge_workflow.yaml.
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/gitea"
)

var (
	//go:embed forge.yaml
	forgeClaims string
	//go:embed forge_workflow.yaml
	forgeWorkflow string
)

// forgeTimeout limits the wait for the RunnerPool to become ready, and separately the wait for its first CI jobs to finish.
const forgeTimeout = 10 * time.Minute

// A Forge is a Gitea server that runs alongside a platform, with a runner pool that serves its organization.
type Forge struct {
	*gitea.Server
	// Example is the repository with a first workflow.
	Example gitea.Repository
	// Image is the name of the runner image, which contains the Gitea runner, BusyBox, git and curl.
	Image string
	// Shop is the repository whose pull requests get previews. Its Name is empty on a platform without builds.
	Shop gitea.Repository

	// front serves the kubectl plugin and the login service to CI jobs. It is nil on a platform without builds.
	front *http.Server
}

// Stop stops the server, and removes its data.
func (f *Forge) Stop() {
	if f.front != nil {
		_ = f.front.Close() // Ignore the error: this server holds no data.
	}
	f.Server.Stop()
}

// StartForge starts a Gitea, applies a runner pool for it, pushes a workflow and waits until its jobs have passed. A later call only waits
// for the existing jobs. On a platform with builds, it also sets up previews.
func (p *Platform) StartForge(ctx context.Context) error {
	if !p.real() {
		return errors.New("cannot run jobs on simulated pods: run `make down`, which erases all environments, volumes and backups, and then `make up NODE=containerd`")
	}
	p.began.Store(new(time.Now()))
	if p.Forge == nil {
		p.logDetail("starting Gitea")
		server, err := gitea.Start(ctx, gitea.Options{Logs: filepath.Join(p.dir, "gitea"), Host: p.Plane.Address(), Progress: p.logDetail})
		if err != nil {
			return err
		}
		f := &Forge{Server: server}
		if err := p.setUpForge(ctx, f); err != nil {
			server.Stop()
			return err
		}
		p.Forge = f
	}
	if err := p.followJobs(ctx, p.Forge.Example); err != nil || !p.canBuild.Load() {
		return err
	}
	return p.startPreviews(ctx)
}

// setUpForge creates the runner pool and the example repository for a new server.
func (p *Platform) setUpForge(ctx context.Context, f *Forge) error {
	tools, err := local.BuildTools(ctx, p.logDetail, local.GiteaRunner)
	if err != nil {
		return err
	}
	f.Image, err = p.Registry.PushPrograms(ctx, p.logDetail, "local/gitea-runner:1",
		local.Program{File: tools.Path(local.GiteaRunner), As: "/usr/local/bin/gitea-runner"},
		local.Program{File: "/usr/bin/git", Debian: "git"},
		local.Program{File: "/usr/lib/git-core/git-remote-https", Debian: "git"},
		local.Program{File: "/usr/bin/curl", Debian: "curl"})
	if err != nil {
		return err
	}
	token, err := f.NewToken(ctx, "write:organization", "read:repository")
	if err != nil {
		return err
	}
	values := map[string]string{"URL": f.URL, "CA": base64.StdEncoding.EncodeToString(f.CA), "TOKEN": token, "IMAGE": f.Image}
	file := filepath.Join(p.dir, "gitea", "pool.yaml")
	if err := os.WriteFile(file, []byte(os.Expand(forgeClaims, func(name string) string { return values[name] })), 0o600); err != nil {
		return err
	}
	if _, err := p.ApplyClaims(ctx, file, forgeTimeout); err != nil {
		return err
	}
	if f.Example, err = f.NewRepository(ctx, "web"); err != nil {
		return err
	}
	p.logDetail("pushing a workflow to " + f.Example.Name)
	return f.Example.PushWorkflow(ctx, forgeWorkflow)
}

// followJobs reports the progress of a repository's jobs until all have finished. It fails unless the newest job has passed.
func (p *Platform) followJobs(ctx context.Context, r gitea.Repository) error {
	ctx, cancel := context.WithTimeout(ctx, forgeTimeout)
	defer cancel()
	said := map[int64]string{}
	for {
		jobs, err := r.Jobs(ctx)
		if err != nil {
			return fmt.Errorf("cannot follow the jobs of %s: %w: see `kubectl get runnerpools -n tenant-demo`", r.Name, err)
		}
		for _, j := range jobs {
			if state := cmp.Or(j.Conclusion, j.Status); said[j.ID] != state {
				said[j.ID] = state
				p.logDetail("job " + j.Name + ": " + state)
			}
		}
		if len(jobs) > 0 && !slices.ContainsFunc(jobs, func(j gitea.Job) bool { return j.Conclusion == "" }) {
			if jobs[len(jobs)-1].Conclusion != "success" {
				return fmt.Errorf("the last job has not passed: see %s/%s/actions", p.Forge.URL, r.Name)
			}
			return nil
		}
		select {
		case <-ctx.Done():
		case <-time.After(time.Second):
		}
	}
}
