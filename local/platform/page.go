package platform

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"

	"github.com/steading-dev/steading/local"
)

const page = "page"

// pageAddress matches the line that the plugin prints at each start.
var pageAddress = regexp.MustCompile(`(?m)^http://127\.0\.0\.1:\S+$`)

// Bin is the folder with kubectl and its plugin, once [Platform.StartPage] has run.
func (p *Platform) Bin() string { return filepath.Join(p.dir, "bin") }

// StartPage builds the kubectl plugin and serves its page as the administrator. A later call restarts it if the plugin has changed.
func (p *Platform) StartPage(ctx context.Context) error {
	p.say("building kubectl-steading")
	plugin, err := p.buildProgram(ctx, "kubectl-steading", "./kubectl/cmd/kubectl-steading")
	if err != nil {
		return err
	}
	if err := os.Symlink(p.Kubectl(), filepath.Join(p.Bin(), "kubectl")); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	if p.pagePort == 0 {
		if p.pagePort, err = p.Plane.ReservePort(); err != nil {
			return err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, providerReady)
	defer cancel()
	return p.run(ctx, local.Component{
		Name: page, Path: plugin, Args: []string{"ui", "--no-browser", "--port=" + strconv.Itoa(p.pagePort)},
		Env:   []string{"KUBECONFIG=" + p.Plane.Kubeconfig()},
		Ready: func(ctx context.Context) error { return ready(p.Page())(ctx) },
	})
}

// Page is the address of the page, with its secret. It is empty before [Platform.StartPage].
func (p *Platform) Page() string {
	log, _ := os.ReadFile(p.Plane.Supervisor.Log(page))
	all := pageAddress.FindAll(log, -1)
	if len(all) == 0 {
		return ""
	}
	return string(all[len(all)-1])
}
