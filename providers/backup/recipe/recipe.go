// Package recipe dumps and restores the data of a component, using the binaries and environment variables of the component's own container.
// docs/use/recipes.md describes what each recipe covers.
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
	"strconv"
	"strings"

	"github.com/steading-dev/steading/providers/internal/datastores"
)

// ErrNotReady indicates that a server is not responding yet. The login can be retried.
var ErrNotReady = errors.New("the server is not ready")

// ErrDamaged indicates that a server is running, but its own data prevents a restore.
var ErrDamaged = errors.New("the server's data is damaged")

// ErrUnfit indicates that the component's version cannot restore a dump. No data has been changed.
var ErrUnfit = errors.New("the dump is incompatible")

// ErrInexact indicates that a server works, but that its dump would not have all of its data.
var ErrInexact = errors.New("the dump would be inexact")

// ErrIncomplete indicates that a restore has loaded all of a dump, except for the statements that the error lists.
var ErrIncomplete = errors.New("the dump was loaded with errors")

// A damagedError matches [ErrDamaged], but has the message of its cause.
type damagedError struct{ error }

func (e damagedError) Unwrap() []error { return []error{e.error, ErrDamaged} }

// A Recipe dumps and restores one kind of data store. It writes no data to temporary files, and puts no password into a command argument or
// an error.
type Recipe interface {
	// Login must be called before any other method. It changes nothing.
	Login(ctx context.Context) error
	Dump(ctx context.Context, w io.Writer) error
	// Restore replaces the data, including any that an interrupted restore left behind.
	Restore(ctx context.Context, r io.Reader) error
	// Check verifies that the component can read its data.
	Check(ctx context.Context) error
}

// A RestoreChecker is a recipe with preconditions for a restore that Login does not check.
type RestoreChecker interface {
	// MayRestore returns an error if a restore cannot succeed. It is called after Login, and changes nothing.
	MayRestore(ctx context.Context) error
}

// A DumpChecker is a recipe that can detect servers whose dump would fail, or could not be restored.
type DumpChecker interface {
	// MayDump returns an error if the server's dump would fail, or could not be restored. It is called after Login, and changes nothing.
	MayDump(ctx context.Context) error
}

// An Inspector can detect from the beginning of a dump, without a server, that the dump cannot be restored.
type Inspector interface {
	// Fits returns [ErrUnfit] if the beginning of the dump in r shows that the dump cannot be restored.
	Fits(ctx context.Context, r io.Reader) error
}

// A LockWatcher is a recipe whose dump takes locks.
type LockWatcher interface {
	// AwaitedLock names the table whose lock Dump is waiting for, or returns "". It is called while Dump is running.
	AwaitedLock(ctx context.Context) (string, error)
}

// A Noter is a recipe that can return a note about a successful restore.
type Noter interface {
	Note() string
}

// A Target holds the declaration of a data store, and the settings for accessing it.
type Target struct {
	Store datastores.Store
	// Host is the server's host, with or without a port. Dir is where the volume is mounted.
	Host, Dir string
	// Replicas lists the hosts of the server's pods, if Host distributes connections over several pods.
	Replicas []string
	// Env holds the environment variables of the component's container.
	Env []string
	// Fixed is called once later writes can no longer affect a dump, even though the dump is still running. Optional.
	Fixed func()

	// stderr receives a copy of each command's stderr. Optional.
	stderr io.Writer
}

// For returns the recipe of a store.
func For(t Target) (Recipe, error) {
	if t.Store.Recipe != "" && !t.Store.Mounts() && !t.Store.External() && t.Host == "" {
		return nil, fmt.Errorf(`recipe %s needs a server: set the store's field "service"`, t.Store.Recipe)
	}
	switch t.Store.Kind() {
	case datastores.Command:
		return commands{t}, nil
	case datastores.Volume:
		return files{t.Dir, t.Store.List("exclude")}, nil
	case datastores.Postgres:
		return newPostgres(t), nil
	case datastores.MariaDB:
		return newMariaDB(t), nil
	case datastores.MySQL:
		return newMySQL(t), nil
	case datastores.Redis, datastores.Valkey:
		return newRedis(t)
	case datastores.Keycloak:
		return newKeycloak(t)
	case datastores.OpenBao:
		return newOpenBao(t)
	case datastores.OpenFGA:
		return newOpenFGA(t)
	case datastores.S3:
		return newS3(t)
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

// setting returns the value of the first named environment variable that is set. As in the official images, NAME_FILE may name a file with
// the value.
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

// wrongPassword returns the error for a rejected password. It names the first of the given variables that is set, like [Target.setting].
func (t Target) wrongPassword(cause error, variables ...string) error {
	source := "none of " + strings.Join(variables, ", ") + " is set"
	if i := slices.IndexFunc(variables, func(name string) bool { return t.setting(name) != "" }); i >= 0 {
		source = "from " + variables[i]
	}
	return fmt.Errorf("the configured password does not match the database's password (%s): change one so that they match: %w", source, cause)
}

// address returns the server's host and port. The port is the first of these that is set: the data store's "port" option, the Service's
// port in t.Host, containerPort, and the recipe's default port.
func (t Target) address(containerPort string) (host, port string) {
	host, port, err := net.SplitHostPort(t.Host)
	if err != nil {
		host = t.Host
	}
	return host, cmp.Or(t.Store.Options["port"], port, containerPort, strconv.Itoa(int(datastores.TraitsOf(t.Store.Recipe).Port)))
}

// with returns a copy of the target with additional environment variables, which override existing ones.
func (t Target) with(env ...string) Target {
	t.Env = slices.Concat(t.Env, env)
	return t
}

// without returns a copy of the target without the named environment variables.
func (t Target) without(names ...string) Target {
	t.Env = slices.DeleteFunc(slices.Clone(t.Env), func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		return slices.Contains(names, name)
	})
	return t
}
