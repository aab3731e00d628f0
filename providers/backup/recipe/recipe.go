// Package recipe dumps and restores the data of a component, with the programs and the variables of the component's own container.
// docs/use/recipes.md says what each recipe covers.
package recipe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"

	"github.com/steading-dev/steading/providers/internal/stores"
)

// ErrAway says that a server does not answer yet. The login may be tried again.
var ErrAway = errors.New("the server is not ready")

// A Recipe handles one kind of store. It writes no data to temporary files, and no password into an argument or an error.
type Recipe interface {
	// Login comes before any other call, and changes nothing.
	Login(ctx context.Context) error
	Dump(ctx context.Context, w io.Writer) error
	// Restore replaces the data, also what an earlier restore left half done.
	Restore(ctx context.Context, r io.Reader) error
	// Check asks the component whether it can read its data.
	Check(ctx context.Context) error
}

// A Guarded recipe has preconditions for a restore that Login does not check.
type Guarded interface {
	// MayRestore follows Login, and changes nothing.
	MayRestore(ctx context.Context) error
}

// A Target is a store and how to reach it.
type Target struct {
	Store stores.Store
	// Host is the server, with or without a port. Dir is where the volume is mounted.
	Host, Dir string
	// Env has the variables of the component's container.
	Env []string
}

// For returns the recipe of a store.
func For(t Target) (Recipe, error) {
	if t.Store.Recipe != "" && !t.Store.Mounts() && t.Host == "" {
		return nil, fmt.Errorf("recipe %s needs a server: name the store's service", t.Store.Recipe)
	}
	switch t.Store.Kind() {
	case stores.Command:
		return commands{t}, nil
	case stores.Volume:
		return files{t.Dir, t.Store.List("exclude")}, nil
	case stores.Postgres:
		return newPostgres(t), nil
	case stores.MariaDB:
		return newMariaDB(t), nil
	case stores.Keycloak:
		return newKeycloak(t)
	case stores.OpenBao:
		return newOpenBao(t)
	case stores.OpenFGA:
		return newOpenFGA(t)
	default:
		return nil, fmt.Errorf("there is no recipe %q", t.Store.Recipe)
	}
}

func (t Target) getenv(name string) string {
	for _, entry := range slices.Backward(t.Env) {
		if value, ok := strings.CutPrefix(entry, name+"="); ok {
			return value
		}
	}
	return ""
}

// setting returns the first of the variables that is set. As in the official images, NAME_FILE may name a file with the value.
func (t Target) setting(names ...string) string {
	for _, name := range names {
		if value := t.getenv(name); value != "" {
			return value
		}
		if content, err := os.ReadFile(t.getenv(name + "_FILE")); err == nil {
			return strings.TrimRight(string(content), "\n")
		}
	}
	return ""
}

func (t Target) address(usualPort string) (host, port string) {
	host, port, err := net.SplitHostPort(t.Host)
	if err != nil {
		host = t.Host
	}
	return host, cmp.Or(t.Store.Options["port"], port, usualPort)
}

// with returns the target with further variables, which override its own.
func (t Target) with(env ...string) Target {
	t.Env = slices.Concat(t.Env, env)
	return t
}

// without returns the target without some variables.
func (t Target) without(names ...string) Target {
	t.Env = slices.DeleteFunc(slices.Clone(t.Env), func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		return slices.Contains(names, name)
	})
	return t
}
