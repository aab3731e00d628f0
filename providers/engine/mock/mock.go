// Package mock is an engine for dry runs: a machine of 100 CPUs and 100 GiB that keeps its workloads in memory and runs nothing.
// Every image can be pulled, and is empty.
package mock

import (
	"context"
	"fmt"
	"strconv"
	"sync"

	"github.com/steading-dev/steading/providers/engine"
)

// A Program simulates a process and returns its exit code. It must return when ctx is done. No stream is nil.
type Program func(ctx context.Context, args []string, env map[string]string, s engine.Streams) int

// An Engine is an [engine.Engine] in memory.
type Engine struct {
	program Program

	mu           sync.Mutex
	serial       int
	byID, byName map[string]*workload
	volumes      map[string]map[string]file // by the workload's UID, then by volume and path
	images       map[string]engine.Image    // by ID
	watchers     map[*func(engine.Ref)]bool
}

// New returns an engine with no workloads. If p is nil, commands and run-once workloads succeed immediately, and other workloads run until
// stopped.
func New(p Program) *Engine {
	return &Engine{
		program: p, byID: map[string]*workload{}, byName: map[string]*workload{}, volumes: map[string]map[string]file{},
		images: map[string]engine.Image{}, watchers: map[*func(engine.Ref)]bool{},
	}
}

// Node describes the machine.
func (*Engine) Node(ctx context.Context) (engine.Node, error) {
	return engine.Node{Type: "mock", Version: "1", CPUs: 100, Memory: 100 << 30, Storage: 100 << 30}, ctx.Err()
}

// Ping always succeeds.
func (*Engine) Ping(ctx context.Context) error { return ctx.Err() }

// Watch reports changes of workloads. The changed callback must not call the engine.
func (e *Engine) Watch(ctx context.Context, started func(), changed func(engine.Ref)) error {
	e.mu.Lock()
	e.watchers[&changed] = true
	e.mu.Unlock()
	started()
	<-ctx.Done()
	e.mu.Lock()
	defer e.mu.Unlock()
	delete(e.watchers, &changed)
	return ctx.Err()
}

// Raw returns its parameters.
func (e *Engine) Raw(ctx context.Context, id, _ string, params []byte) ([]byte, error) {
	return params, e.with(ctx, id, func(*workload) error { return nil })
}

// Close does nothing.
func (*Engine) Close() error { return nil }

func (e *Engine) locked(ctx context.Context, f func() error) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	return f()
}

func (e *Engine) with(ctx context.Context, id string, f func(*workload) error) error {
	return e.locked(ctx, func() error {
		if e.byID[id] == nil {
			return fmt.Errorf("workload %s: %w", id, engine.ErrNotFound)
		}
		return f(e.byID[id])
	})
}

func (e *Engine) enter(w *workload, s engine.State) {
	w.State = s
	for changed := range e.watchers {
		(*changed)(w.ref)
	}
}

func (e *Engine) newID() string {
	e.serial++
	return "mock-" + strconv.Itoa(e.serial)
}
