package local

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	xpextensionsv1 "github.com/crossplane/crossplane/apis/v2/apiextensions/v1"
	xppkgv1 "github.com/crossplane/crossplane/apis/v2/pkg/v1"
	xppkgv1beta1 "github.com/crossplane/crossplane/apis/v2/pkg/v1beta1"

	"github.com/steading-dev/steading/local/blockvolumes"
	"github.com/steading-dev/steading/local/internal/subnet"
	"github.com/steading-dev/steading/local/toolchain"
)

// startTimeout limits the start of a plane on a busy machine. It excludes building tools.
const startTimeout = 3 * time.Minute

// Options of a plane.
type Options struct {
	// Name appears in kubeconfigs and progress. Default "local".
	Name string
	// Dir holds everything the plane writes; it must be empty or absent, unless the plane resumes.
	// Default: a temporary folder, which Stop removes.
	Dir string
	// Durable makes etcd and the registry flush their data, and stores the plane's keys, ports and subnet, so that it can resume.
	Durable bool
	// Resume continues the durable plane in Dir. If its state is damaged, the error is [ErrDamaged].
	Resume bool
	// Node selects what runs the pods. Default NodeKWOK.
	Node Node
	// Address is the IP address that the API server listens on. It defaults to 127.0.0.1, and is ignored with a real node.
	Address string
	// APIOnly starts only etcd and the API server, so no controller acts on objects: a namespace gets no ServiceAccount, and deletions do
	// not cascade. It is for tests of one reconciler, of schemas and of policies.
	APIOnly bool
	// APIServerArgs are appended to the arguments of kube-apiserver.
	APIServerArgs []string
	// Crossplane installs Crossplane too. With KWOK it runs as local processes, and the caller runs functions and providers. On a
	// real node it is installed from its chart.
	Crossplane bool
	// CrossplaneArgs are appended to the arguments of Crossplane's core, and override them.
	CrossplaneArgs []string
	// FixedPorts allows the use of Crossplane's release binary, which always listens on port 8080. Only one plane per machine can run it.
	FixedPorts bool
	// Uplink gives a real node and its pods this machine's network access. Without it, they reach only the machine.
	Uplink bool
	// PoliciesLater delays the start of a real node's network policy controller until [Plane.EnforcePolicies] is called. NetworkPolicies
	// have no effect until then.
	PoliciesLater bool
	// StockNode gives a real node settings of common distributions that make up does without: kube-router enforces the network policies,
	// DNS records are cached for 30 seconds, and the kubelet evicts pods when the node's own small disk is full.
	StockNode bool
	// VolumeDisk puts a real node's volumes on a file system of their own, whose free share does not depend on this machine's disk.
	VolumeDisk bool
	// Meanwhile runs while a plane with a real node starts. It may use the plane's Address and Registry. Optional.
	Meanwhile func(context.Context, *Plane) error
	// Progress gets a line for every step that takes time. Optional.
	Progress func(string)
	// Warn gets the warnings that the user has to see. Default: Progress.
	Warn func(string)
	// Front lets tests put a proxy between the API server and a process that runs under a ServiceAccount. It receives the API server's URL
	// and CA, and returns the URL and CA to write to the process's kubeconfig. Optional.
	Front func(namespace, account, server string, ca []byte) (string, []byte, error)
}

// A Plane is a running control plane.
type Plane struct {
	// Supervisor runs the plane's components, which are named after their binaries. Crossplane's are "crossplane" and
	// "crossplane-rbac-manager". Callers may add more. All components stop with the plane.
	Supervisor *Supervisor

	name     string
	dir      string
	ownsDir  bool
	progress func(string)
	warn     func(string)
	tools    *Toolchain
	ports    *ports
	ca       *authority
	host     string // address that the API server listens on
	server   string
	config   *rest.Config
	client   client.Client
	tokens   *tokens
	runtimes *runtimes
	front    func(namespace, account, server string, ca []byte) (string, []byte, error)

	apiServerArgs []string

	durable, resumes bool
	restarting       []types.UID // the pods that were ready before the plane resumed

	// Set only with a real node.
	subnet     *subnet.Subnet
	registry   *Registry
	disks      *blockvolumes.Disks
	images     map[Tool]string
	stockNode  bool
	onOwnDisk  []string
	forwardDNS string // the Corefile's line for names outside the cluster

	ending  sync.Once
	ended   chan struct{} // closed when the plane stops
	workers sync.WaitGroup
}

// Start starts a plane and waits until it is usable. It first fetches or builds any missing tools. The caller should stop the plane when
// done. The plane also exits with this process.
func Start(ctx context.Context, o Options) (*Plane, error) {
	p, err := newPlane(o)
	if err != nil {
		return nil, err
	}
	err = p.start(ctx, o)
	if err == nil && p.durable {
		err = p.recordStart()
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("cannot start control plane %q: %w", p.name, err), p.abandon())
	}
	return p, nil
}

func newPlane(o Options) (*Plane, error) {
	p := &Plane{name: o.Name, dir: o.Dir, progress: o.Progress, front: o.Front, images: map[Tool]string{}, host: cmp.Or(o.Address, "127.0.0.1")}
	p.apiServerArgs = o.APIServerArgs
	p.stockNode = o.StockNode
	p.durable = o.Durable || o.Resume
	p.resumes = o.Resume
	p.onOwnDisk = o.onOwnDisk()
	if p.name == "" {
		p.name = "local"
	}
	if p.progress == nil {
		p.progress = func(string) {}
	}
	p.warn = o.Warn
	if p.warn == nil {
		p.warn = p.progress
	}
	if p.dir == "" {
		dir, err := os.MkdirTemp("", "steading-"+p.name+"-")
		if err != nil {
			return nil, fmt.Errorf("cannot create the control plane's directory: %w", err)
		}
		p.dir, p.ownsDir = dir, true
	}
	if entries, err := os.ReadDir(p.dir); err == nil && len(entries) > 0 && !p.resumes {
		return nil, fmt.Errorf("cannot start a control plane in %s: the directory is not empty", p.dir)
	}
	var err error
	if p.Supervisor, err = NewSupervisor(p.file("logs")); err != nil {
		return nil, err
	}
	if p.ports, err = newPorts(); err != nil {
		return nil, err
	}
	p.ended = make(chan struct{})
	return p, nil
}

func (p *Plane) start(ctx context.Context, o Options) error {
	if p.resumes {
		if err := p.checkState(o.Node); err != nil {
			return err
		}
	}
	if o.Node == NodeContainerd {
		return p.startReal(ctx, o)
	}
	tools := []Tool{Etcd, KubeAPIServer}
	if !o.APIOnly {
		tools = append(tools, ControllerManager, Scheduler, KWOK)
	}
	if o.Crossplane {
		tools = append(tools, Crossplane)
	}
	var err error
	if p.tools, err = toolchain.Get(ctx, toolchain.Options{FixedPorts: o.FixedPorts, Progress: p.progress}, tools...); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	if err := p.startKubernetes(ctx); err != nil || o.APIOnly {
		return err
	}
	if !o.Crossplane {
		return p.startWorkload(ctx)
	}
	return Together(func() error { return p.startWorkload(ctx) }, func() error { return p.startCrossplane(ctx, o.CrossplaneArgs) })
}

// startKubernetes starts etcd and the API server, and creates the clients.
func (p *Plane) startKubernetes(ctx context.Context) error {
	p.progress("starting etcd and kube-apiserver")
	if err := p.makeCertificates(); err != nil {
		return err
	}
	etcd, err := p.startOrResumeEtcd(ctx)
	if err != nil {
		return err
	}
	if err := p.startAPIServer(ctx, etcd); err != nil {
		return err
	}
	// Select the context, because kubectl steading login may have changed the current one before the plane resumed.
	file := &clientcmd.ClientConfigLoadingRules{ExplicitPath: p.Kubeconfig()}
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(file, &clientcmd.ConfigOverrides{CurrentContext: p.name}).ClientConfig()
	if err != nil {
		return fmt.Errorf("cannot read the admin's kubeconfig: %w", err)
	}
	p.config = unlimited(config)
	// Suppress API warnings. Every request for a legacy XRD triggers one, which users already see in kubectl.
	p.config.WarningHandlerWithContext = rest.NoWarnings{}
	if p.client, err = client.New(p.config, client.Options{Scheme: scheme}); err != nil {
		return fmt.Errorf("cannot create a client: %w", err)
	}
	p.tokens = newTokens(ctx, p)
	p.runtimes = newRuntimes(p)
	return nil
}

// startWorkload starts the controllers, the scheduler and the fake node.
func (p *Plane) startWorkload(ctx context.Context) error {
	return Together(func() error { return p.startControllers(ctx) }, func() error { return p.startKWOK(ctx) })
}

func (p *Plane) startControllers(ctx context.Context) error {
	p.progress("starting kube-controller-manager and kube-scheduler")
	err := Together(func() error { return p.startControllerManager(ctx) }, func() error { return p.startScheduler(ctx) })
	if err != nil {
		return err
	}
	return p.waitControllers(ctx)
}

// waitControllers waits until the default ServiceAccount exists. Its existence shows that the controllers are running, and no pod is
// admitted without it.
func (p *Plane) waitControllers(ctx context.Context) error {
	account := client.ObjectKey{Namespace: "default", Name: "default"}
	err := p.waitFor(ctx, time.Minute, func(ctx context.Context) (bool, error) {
		return true, p.client.Get(ctx, account, &corev1.ServiceAccount{})
	})
	if err != nil {
		return fmt.Errorf("failed waiting for ServiceAccount %s: %w", account, err)
	}
	return nil
}

// Stop stops the plane's processes in order, and removes its directory if that is temporary.
func (p *Plane) Stop() error {
	p.ending.Do(func() { close(p.ended) })
	p.workers.Wait()
	p.Supervisor.Close()
	p.ports.release()
	err := p.releaseNode()
	if p.ownsDir {
		err = errors.Join(err, os.RemoveAll(p.dir))
	}
	return err
}

// abandon stops a plane that failed to start, and keeps its logs.
func (p *Plane) abandon() error {
	p.ownsDir = false
	return p.Stop()
}

// Config returns a copy of the administrator's client config.
func (p *Plane) Config() *rest.Config { return rest.CopyConfig(p.config) }

// ConfigFor issues a client certificate for a user and returns a config with it.
func (p *Plane) ConfigFor(user string, groups ...string) (*rest.Config, error) {
	c, err := p.ca.client(user, groups...)
	if err != nil {
		return nil, fmt.Errorf("cannot create a certificate for %s: %w", user, err)
	}
	config := rest.AnonymousClientConfig(p.config)
	config.CertData, config.KeyData = c.cert, c.key
	return unlimited(config), nil
}

// Client returns the administrator's uncached client. Its scheme has the built-in kinds, CustomResourceDefinitions, and
// Crossplane's packages and XRDs.
func (p *Plane) Client() client.Client { return p.client }

// Kubeconfig returns the path of the administrator's kubeconfig.
func (p *Plane) Kubeconfig() string { return p.file("admin.kubeconfig") }

// AuditLog returns the path of the audit log: one JSON line for each request of a ServiceAccount outside kube-system.
func (p *Plane) AuditLog() string { return p.file("audit/audit.log") }

// CA returns the API server's CA certificate as PEM.
func (p *Plane) CA() []byte { return p.ca.pem }

// Address returns the IP address that the API server listens on. Pods of a real node reach this machine at that address.
func (p *Plane) Address() string { return p.host }

// Registry returns the registry that a real node pulls from, or nil with KWOK.
func (p *Plane) Registry() *Registry { return p.registry }

// Dir returns the directory that contains all of the plane's files.
func (p *Plane) Dir() string { return p.dir }

// ReservePort returns a free port on 127.0.0.1, which no other plane takes while this one runs.
func (p *Plane) ReservePort() (int, error) { return p.ports.reserve() }

func (p *Plane) file(path string) string { return filepath.Join(p.dir, filepath.FromSlash(path)) }

// Together runs steps concurrently, and joins their errors.
func Together(steps ...func() error) error {
	errs := make([]error, len(steps))
	var wg sync.WaitGroup
	for i, step := range steps {
		wg.Go(func() { errs[i] = step() })
	}
	wg.Wait()
	return errors.Join(errs...)
}

// work runs f in the background until the plane stops. Cancelling ctx does not stop it.
func (p *Plane) work(ctx context.Context, f func(context.Context)) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	p.workers.Go(func() {
		defer cancel()
		go func() {
			<-p.ended
			cancel()
		}()
		f(ctx)
	})
}

var scheme = func() *runtime.Scheme {
	s := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme, xpextensionsv1.AddToScheme, xppkgv1.AddToScheme, xppkgv1beta1.AddToScheme} {
		if err := add(s); err != nil {
			panic(err) // A programming error: two kinds share a name.
		}
	}
	return s
}()
