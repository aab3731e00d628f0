package platform

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strconv"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/local"
)

// LoginAccount is the name of the login service's ServiceAccount and of its process.
const LoginAccount = "steading-login"

// AllowLogin installs the permissions that the chart adds when login.apiServer is set.
func (p *Platform) AllowLogin(ctx context.Context) error {
	files, err := manifests(filepath.Join(p.source, "cluster", "install", "login"))
	if err != nil {
		return err
	}
	return p.Plane.ApplyFiles(ctx, files...)
}

// Login returns the login service's URL, or "" before [Platform.StartLogin].
func (p *Platform) Login() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.loginPort == 0 {
		return ""
	}
	return "http://login.localhost:" + strconv.Itoa(p.loginPort)
}

// StartLogin starts the login service for invitations. It runs as a local process, so that it also works with simulated pods.
func (p *Platform) StartLogin(ctx context.Context) error {
	program, err := p.buildProgram(ctx, "steading-gate", "./package/images/gate")
	if err != nil {
		return err
	}
	if err := p.AllowLogin(ctx); err != nil {
		return err
	}
	kubeconfig, err := p.Plane.ServiceAccountKubeconfig(ctx, names.SystemNamespace, LoginAccount)
	if err != nil {
		return err
	}
	health, _, err := p.addresses(LoginAccount)
	if err != nil {
		return err
	}
	port, err := p.reserveLoginPort(ctx)
	if err != nil {
		return err
	}
	server, err := p.userServer()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, providerReady)
	defer cancel()
	args := []string{
		"login", "--listen=127.0.0.1:" + strconv.Itoa(port), "--health=" + health, "--kubeconfig=" + kubeconfig, "--drain=0s",
		"--url=" + p.Login(), "--api-server=" + server,
	}
	gate := runtimev1.GateSettings{LoginURL: p.Login(), MCP: true}
	if gate.MCP {
		args = append(args, "--mcp")
	}
	err = p.run(ctx, local.Component{Name: LoginAccount, Path: program, Ready: ready("http://" + health + "/readyz"), Args: args})
	if err != nil {
		return err
	}
	patch, err := json.Marshal(gate)
	if err != nil {
		return err
	}
	settings := &unstructured.Unstructured{}
	settings.SetGroupVersionKind(runtimev1.GroupVersion.WithKind(runtimev1.ClusterProviderConfigKind))
	settings.SetName(names.DefaultProviderConfig)
	return p.Plane.Client().Patch(ctx, settings, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec": {"gate": %s}}`, patch)))
}

func (p *Platform) reserveLoginPort(ctx context.Context) (port int, err error) {
	if p.Login() != "" {
		return p.loginPort, nil
	}
	port, err = p.userPort(ctx, loginServer)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.loginPort = port
	return port, err
}
