package platform

import (
	"context"
	_ "embed" // For the compose file.
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/steading-dev/steading/local/gitea"
)

//go:embed forge_shop.yaml
var shopCompose string

const (
	// ShopBranch is the branch of the shop repository that has a change for which no pull request is open yet.
	ShopBranch = "new-greeting"
	// shopSize is the size of the seed environment and of each preview.
	shopSize = "--cpu 200m --memory 128Mi --storage 4Gi"
	shopPage = "<h1>%s</h1>\n<p><a href=\"data/orders.txt\">The orders</a> are a copy of those in shop-main.</p>\n"
)

// startPreviews creates a repository whose pull requests get previews, using the steps and the workflow from the documentation. It needs
// builds, backups and the login service. A later call does nothing.
func (p *Platform) startPreviews(ctx context.Context) error {
	f := p.Forge
	if f.Shop.Name != "" {
		return nil
	}
	if err := p.AllowBuilds(ctx, "demo"); err != nil {
		return err
	}
	invitation, err := p.seed(ctx)
	if err != nil {
		return fmt.Errorf("cannot create the seed data for previews: %w", err)
	}
	front, err := p.serveJobs(ctx, f)
	if err != nil {
		return err
	}
	invitation.Scheme = front.Scheme
	invitation.Host = front.Host
	shop, err := f.NewRepository(ctx, "shop")
	if err != nil {
		return err
	}
	p.logDetail("pushing a compose file and a workflow for previews to " + shop.Name)
	settings := "/repos/" + shop.Name + "/actions/"
	err = errors.Join(
		f.Call(ctx, http.MethodPut, settings+"secrets/STEADING_LOGIN", map[string]string{"data": invitation.String()}, nil),
		f.Call(ctx, http.MethodPost, settings+"variables/STEADING_PLUGIN_URL", map[string]string{"value": front.String() + pluginPath}, nil),
		p.fillShop(ctx, shop))
	if err == nil {
		f.Shop = shop
	}
	return err
}

// seed starts the environment shop-main, writes some data to it and backs it up. It returns the invitation URL with which CI jobs sign in.
func (p *Platform) seed(ctx context.Context) (*url.URL, error) {
	dir := filepath.Join(p.dir, "gitea", "shop")
	if err := errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte(shopCompose), 0o600)); err != nil {
		return nil, err
	}
	var invitation string
	for _, args := range [][]string{
		strings.Fields("up demo/shop-main --image web=" + p.busybox() + " " + shopSize),
		{"exec", "demo/shop-main", "web", "--", "sh", "-c", "echo 3 teapots >/www/data/orders.txt"},
		strings.Fields("invite demo-previews --tenant demo --ci --seed shop-main --replace"),
		{"backup", "demo/shop-main"},
	} {
		p.logDetail("kubectl steading " + strings.Join(args, " "))
		cmd, said := exec.CommandContext(ctx, filepath.Join(p.Bin(), "kubectl-steading"), args...), &strings.Builder{} //nolint:gosec // Fixed above.
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "KUBECONFIG="+p.Plane.Kubeconfig(), "XDG_CONFIG_HOME="+filepath.Dir(dir))
		cmd.Stderr = said
		out, err := cmd.Output()
		if err != nil {
			return nil, fmt.Errorf("%s: %w\n%s", args[0], err, said)
		}
		if args[0] == "invite" {
			invitation = strings.TrimSpace(string(out))
		}
	}
	return url.Parse(invitation)
}

func (p *Platform) busybox() string { return p.Registry.Host() + "/local/busybox:1" }

func (p *Platform) fillShop(ctx context.Context, shop gitea.Repository) error {
	workflow, err := os.ReadFile(filepath.Join(p.source, "docs", "examples", "stack", "gitea.yaml"))
	if err != nil {
		return err
	}
	// Make the previews public, because only this machine can reach their URLs. Allow access to the registry that holds the base image,
	// because it has a private IP address.
	flags := shopSize + " --access Public --allow " + strings.Replace(p.Registry.Host(), ":", "/32:", 1)
	_, err = shop.Commit(ctx, "main", "", map[string]string{
		".gitea/workflows/preview.yaml": strings.Replace(string(workflow), "--memory 2Gi", flags, 1),
		"compose.yaml":                  shopCompose,
		"Dockerfile":                    "FROM " + p.busybox() + "\nCOPY index.html /www/\n",
		"index.html":                    fmt.Sprintf(shopPage, "The shop"),
	})
	if err == nil {
		_, err = shop.Commit(ctx, ShopBranch, "main", map[string]string{"index.html": fmt.Sprintf(shopPage, "Hello from a pull request")})
	}
	return err
}
