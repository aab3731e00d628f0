package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/klog/v2"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/console"
	"github.com/steading-dev/steading/local/container"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/local/toolchain"
	"github.com/steading-dev/steading/package/build"
)

// message is one JSON line of a supervisor's response.
type message struct {
	Line    string  `json:"line,omitempty"`
	Detail  bool    `json:"detail,omitempty"`
	Percent int     `json:"percent,omitempty"`
	Report  *report `json:"report,omitempty"`
	Error   string  `json:"error,omitempty"`
	Last    bool    `json:"last,omitempty"`
}

func progressMessage(l console.Line) message {
	return message{Line: l.Text, Detail: l.Detail, Percent: l.Percent}
}

// upRequest is a request to the supervisor to install the platform and apply the examples.
type upRequest struct {
	Node     local.Node    `json:"node"`
	Examples string        `json:"examples"`
	Timeout  time.Duration `json:"timeout"`
	// WhySimulated is set if make up has found that pods must be simulated.
	WhySimulated string `json:"whySimulated,omitempty"`
}

// report holds the platform details that the up and status commands print.
type report struct {
	Kubeconfig string           `json:"kubeconfig"`
	Edge       string           `json:"edge,omitempty"`
	Kubectl    string           `json:"kubectl"`
	Bin        string           `json:"bin"`
	InDocker   bool             `json:"inDocker,omitempty"` // If true, only Kubeconfig and Bin are paths on the user's machine.
	Registry   string           `json:"registry"`
	Page       string           `json:"page"`
	Login      string           `json:"login,omitempty"`
	Pods       string           `json:"pods"`
	Components []component      `json:"components"`
	Claims     []platform.Claim `json:"claims"`
	Damaged    []string         `json:"damaged,omitempty"` // The directories with the state of earlier platforms.
}

type component struct {
	Name string `json:"name"`
	Pid  int    `json:"pid"`
	Log  string `json:"log"`
}

type superviseCommand struct {
	Edge bool `help:"Start a second control plane."`
}

// Run serves the platform until the down command or a signal stops it.
func (c *superviseCommand) Run(ctx context.Context, s *state) error {
	ctrllog.SetLogger(klog.Background()) // Without a logger, the ingress's cache writes a stack trace into the log.
	return s.supervise(ctx, c.Edge, platform.Start)
}

// A Start is a function that starts a platform, such as [platform.Start].
type Start func(context.Context, platform.Options) (*platform.Platform, error)

// Supervise runs the supervisor of a state directory in this process, until the down command runs or ctx is canceled. The platform includes
// an edge cluster. The up command then uses this process instead of starting a background supervisor, so a test can customize and access
// the platform that "make up" starts.
func Supervise(ctx context.Context, name, dir string, start Start) error {
	s, err := newState(name, dir)
	if err != nil {
		return err
	}
	if err := s.prepare(ctx); err != nil {
		return err
	}
	return s.supervise(ctx, true, start)
}

func (s *state) supervise(ctx context.Context, edge bool, start Start) error {
	locking, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	unlock, err := local.Lock(locking, s.lock(), nil)
	if err != nil {
		return err
	}
	defer unlock()
	if err := os.WriteFile(s.pid(), []byte(strconv.Itoa(os.Getpid())), 0o600); err != nil {
		return err
	}
	sv := &supervisor{state: s, edge: edge, start: start, listeners: map[chan console.Line]struct{}{}}
	ctx, sv.end = context.WithCancel(ctx)
	defer sv.end()
	return sv.serve(ctx)
}

// supervisor runs a platform on behalf of the commands that call it.
type supervisor struct {
	state *state
	edge  bool
	start Start
	end   context.CancelFunc

	busy sync.Mutex // held while installing
	// removing is set by the down command. After a signal, as in a shutdown of the machine, the platform's files are kept.
	removing atomic.Bool

	// node is the node type, and pods is the message that describes it to the user. Both are set before the platform starts.
	node local.Node
	pods string

	mu        sync.Mutex
	platform  *platform.Platform
	listeners map[chan console.Line]struct{}
}

func (s *supervisor) serve(ctx context.Context) error {
	socket, done, err := s.state.socket()
	if err != nil {
		return err
	}
	defer done()
	if err := os.RemoveAll(socket); err != nil { // A supervisor that was killed has left its socket.
		return err
	}
	l, err := (&net.ListenConfig{}).Listen(ctx, "unix", socket)
	if err != nil {
		return fmt.Errorf("cannot listen: %w", err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /alive", func(w http.ResponseWriter, _ *http.Request) { writeMessage(w, message{Last: true}) })
	mux.HandleFunc("GET /status", s.status)
	mux.HandleFunc("POST /up", func(w http.ResponseWriter, r *http.Request) { s.up(ctx, w, r) })
	mux.HandleFunc("POST /forge", func(w http.ResponseWriter, r *http.Request) {
		s.follow(w, r, func() message { return s.addForge(ctx) })
	})
	mux.HandleFunc("POST /down", func(w http.ResponseWriter, _ *http.Request) {
		s.removing.Store(true)
		writeMessage(w, message{Last: true})
		s.end()
	})
	server := &http.Server{Handler: mux, ReadHeaderTimeout: 10 * time.Second}
	go func() { _ = server.Serve(l) }()
	<-ctx.Done()
	s.busy.Lock() // Wait for a running install, which ctx has canceled.
	defer s.busy.Unlock()
	err = s.stop()
	return errors.Join(err, server.Close())
}

func (s *supervisor) stop() error {
	var err error
	if p := s.running(); p != nil {
		err = p.Stop()
	}
	// Remove the node's files here, because the down command runs without sudo's privileges.
	switch {
	case s.node != local.NodeContainerd || os.Geteuid() == 0:
	case s.removing.Load():
		err = errors.Join(err, s.state.removePlatforms())
	case !s.state.mayHoldData(): // The first start has failed. Keep its logs.
		err = errors.Join(err, os.RemoveAll(filepath.Join(s.state.plane(), "node")))
	}
	return err
}

func (s *supervisor) running() *platform.Platform {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.platform
}

// up starts or updates the platform and applies the examples. It continues if the client disconnects.
func (s *supervisor) up(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	var req upRequest
	if err := json.NewDecoder(r.Body).Decode(&req); err != nil {
		writeMessage(w, message{Error: err.Error(), Last: true})
		return
	}
	s.follow(w, r, func() message { return s.install(ctx, req) })
}

// follow runs work, streams its progress to the response, and then sends its final message.
func (s *supervisor) follow(w http.ResponseWriter, r *http.Request, work func() message) {
	lines := s.listen()
	defer s.ignore(lines)
	done := make(chan message, 1)
	go func() { done <- work() }()
	for {
		select {
		case line := <-lines:
			writeMessage(w, progressMessage(line))
		case m := <-done:
			for len(lines) > 0 {
				writeMessage(w, progressMessage(<-lines))
			}
			writeMessage(w, m)
			if s.running() == nil {
				s.end() // The platform failed to start, so exit and leave only the logs.
			}
			return
		case <-r.Context().Done():
			return
		}
	}
}

// install implements the up command, and returns the response's final message.
func (s *supervisor) install(ctx context.Context, req upRequest) message {
	s.busy.Lock()
	defer s.busy.Unlock()
	if err := s.startOrUpdate(ctx, req.Node, req.WhySimulated); err != nil {
		console.Line{Text: err.Error()}.Log(os.Stdout) // The client may have disconnected.
		return message{Error: err.Error(), Last: true}
	}
	p := s.running()
	claims, err := p.Complete(ctx, req.Examples, req.Timeout)
	m := message{Report: s.reportOn(p), Last: true}
	m.Report.Claims = claims
	if err != nil {
		m.Error = err.Error()
	}
	return m
}

func (s *supervisor) startOrUpdate(ctx context.Context, wanted local.Node, whySimulated string) error {
	if p := s.running(); p != nil {
		if wanted != autoNode && wanted != s.node {
			return fmt.Errorf("cannot switch to NODE=%s while the platform runs with %s: run `make down` first, which erases all environments, volumes and backups", wanted, s.node)
		}
		s.announce(s.pods)
		return p.Install(ctx)
	}
	stopped := s.state.startedNode()
	if stopped != "" && wanted != autoNode && wanted != stopped {
		return fmt.Errorf("cannot switch to NODE=%s, because the stopped platform uses %s: resume it with NODE=%[2]s, or run `make down`, which erases all environments, volumes and backups", wanted, stopped)
	}
	node, why, err := chooseNode(ctx, cmp.Or(stopped, wanted), s.announce)
	if err != nil {
		return err
	}
	s.node, s.pods = node, describeNode(node, cmp.Or(whySimulated, why))
	s.announce(s.pods)
	outside, _ := container.ReadHostMachine()
	p, err := s.resumeOrStart(ctx, platform.Options{
		Name: s.state.name, Dir: s.state.platform(), Node: node, Gradual: true, Edge: s.edge, Backups: true, Uplink: true, Addresses: true,
		SingleReplica: true, Durable: true, Console: s.broadcast,
		Providers:  []string{platform.Provider, platform.RunnersProvider, platform.EngineProvider},
		Builds:     os.Getenv("STEADING_BUILDS") != "false",
		FixedPorts: s.state.isDefault() && toolchain.FixedPortsFree(ctx), Outside: outside,
	})
	s.mu.Lock()
	defer s.mu.Unlock()
	s.platform = p
	switch {
	case err != nil && s.state.startedNode() != "":
		return fmt.Errorf("%w\nThe platform has kept its data, and the next `make up` tries again", err)
	case err != nil && node == local.NodeContainerd && !errors.As(err, new(build.CompileError)):
		return fmt.Errorf("%w\nIf this machine cannot run containers, `make up NODE=kwok` simulates them", err)
	}
	return err
}

func (s *supervisor) status(w http.ResponseWriter, r *http.Request) {
	p := s.running()
	if p == nil {
		writeMessage(w, message{Error: "the platform is being started", Last: true})
		return
	}
	m := message{Report: s.reportOn(p), Last: true}
	claims, err := p.AllClaims(r.Context())
	if err != nil {
		m.Error = err.Error()
	}
	m.Report.Claims = claims
	writeMessage(w, m)
}

func (s *supervisor) reportOn(p *platform.Platform) *report {
	access := p.Access()
	_, inside := container.ReadHostMachine()
	r := &report{Kubeconfig: access.Kubeconfig, Kubectl: p.Kubectl(), Bin: access.Bin, InDocker: inside, Registry: p.Registry.Host(), Page: p.WebUIURL(), Login: p.Login(), Pods: s.pods}
	r.Damaged = s.state.damagedCopies()
	add := func(prefix string, plane *local.Plane) {
		for _, name := range plane.Supervisor.Components() {
			r.Components = append(r.Components, component{Name: prefix + name, Pid: plane.Supervisor.Pid(name), Log: plane.Supervisor.Log(name)})
		}
	}
	add("", p.Plane)
	if edge := p.RunningEdge(); edge != nil {
		r.Edge = edge.Kubeconfig()
		add("edge/", edge)
	}
	return r
}

func (s *supervisor) announce(text string) { s.broadcast(console.Line{Text: text}) }

// broadcast sends a progress line to the log and to all connected clients.
func (s *supervisor) broadcast(line console.Line) {
	line.Log(os.Stdout)
	s.mu.Lock()
	defer s.mu.Unlock()
	for l := range s.listeners {
		select {
		case l <- line:
		default: // A slow listener misses lines; they are in the log.
		}
	}
}

func (s *supervisor) listen() chan console.Line {
	l := make(chan console.Line, 1000)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.listeners[l] = struct{}{}
	return l
}

func (s *supervisor) ignore(l chan console.Line) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.listeners, l)
}

func writeMessage(w http.ResponseWriter, m message) {
	_ = json.NewEncoder(w).Encode(m) //nolint:errchkjson // A client that has disconnected needs no response.
	_ = http.NewResponseController(w).Flush()
}
