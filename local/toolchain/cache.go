package toolchain

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

// Options of a Cache.
type Options struct {
	// Releases enables downloads from release sites by default, unless CI=true. Tests leave it false.
	Releases bool
	// FixedPorts allows programs that always listen on the same port. Only one platform of a machine can run those.
	FixedPorts bool
	// Progress gets a line for every step that takes time, one call at a time. Optional.
	Progress func(string)
}

// A Cache gets tools into the user's cache folder. Any number of processes may use that folder at once.
type Cache struct {
	settings
	options   Options
	root      string // folder of Steading's module
	dir       string
	goVersion string
	pins      pins
	timeout   time.Duration // for the first answer of a source

	saying sync.Mutex
	// compiling lets one go command compile at a time. Two would both compile the packages that they share.
	compiling sync.Mutex
}

// Open the user's cache, with the settings of the environment.
func Open(ctx context.Context, o Options) (*Cache, error) {
	c := &Cache{options: o, timeout: time.Second}
	var err error
	if c.settings, err = readSettings(o.Releases); err != nil {
		return nil, err
	}
	if c.pins, err = parsePins(pinned); err != nil {
		return nil, err
	}
	if c.root, err = ModuleDir(ctx); err != nil {
		return nil, err
	}
	if c.dir, err = CacheDir("tools"); err != nil {
		return nil, err
	}
	if c.goVersion, err = runGo(ctx, c.root, nil, "env", "GOVERSION", "GOOS", "GOARCH"); err != nil {
		return nil, err
	}
	return c, nil
}

// Get opens the user's cache and returns the tools.
func Get(ctx context.Context, o Options, tools ...Tool) (*Toolchain, error) {
	c, err := Open(ctx, o)
	if err != nil {
		return nil, err
	}
	return c.Get(ctx, tools...)
}

// A Toolchain knows where tools are.
type Toolchain struct {
	dirs map[Tool]string
}

// Path of the tool's program. The name of its folder changes whenever the program does.
func (t *Toolchain) Path(tool Tool) string { return filepath.Join(t.dirs[tool], string(tool)) }

// Asset is the path of a folder of the tool's module, such as its CRDs.
func (t *Toolchain) Asset(tool Tool, path string) string {
	return filepath.Join(t.dirs[tool], "assets", filepath.FromSlash(path))
}

// Get returns the tools. It fetches all that are missing at once, and compiles meanwhile. The first failure ends the rest.
func (c *Cache) Get(ctx context.Context, tools ...Tool) (*Toolchain, error) {
	byProject := map[string][]Tool{}
	for _, tool := range tools {
		if _, ok := recipes[tool]; !ok {
			return nil, fmt.Errorf("cannot get %q: no such tool", tool)
		}
		name := projectOf(tool).name
		byProject[name] = append(byProject[name], tool)
	}
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	t := &Toolchain{dirs: map[Tool]string{}}
	var mu sync.Mutex
	var all sync.WaitGroup
	for name, wanted := range byProject {
		all.Go(func() {
			dirs, err := c.getProject(ctx, projectOf(wanted[0]), wanted)
			if err != nil {
				fail(fmt.Errorf("cannot get %s: %w", name, err))
			}
			mu.Lock()
			defer mu.Unlock()
			maps.Copy(t.dirs, dirs)
		})
	}
	all.Wait()
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	return t, nil
}

// getProject returns the folders of the wanted tools, which all come from one source.
func (c *Cache) getProject(ctx context.Context, p project, wanted []Tool) (map[Tool]string, error) {
	if dir := os.Getenv(KubernetesVariable); dir != "" && p.name == "kubernetes" {
		return ownKubernetes(dir, wanted)
	}
	offers := c.offers(p)
	for _, o := range offers {
		if o.unusable == nil && exists(o.dir) {
			return o.folders(wanted), nil
		}
	}
	hasModule := recipes[wanted[0]].module != ""
	mayBuild := hasModule && slices.Contains(c.allowed, Build)
	var built map[Tool]string
	if mayBuild {
		var err error
		if built, err = c.buildFolders(wanted); err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(wanted, func(tool Tool) bool { return !exists(built[tool]) }) {
			return built, nil
		}
	}
	var reasons strings.Builder
	for _, o := range offers {
		if !slices.Contains(c.asked, o.source) {
			continue
		}
		err := c.fetch(ctx, p, o)
		if err == nil {
			return o.folders(wanted), nil
		}
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		c.say(p.name, "skipping %s: %v", o.source, err)
		fmt.Fprintf(&reasons, "%s: %v; ", o.source, err)
	}
	if !hasModule {
		return nil, fmt.Errorf("%sit comes only from conda-forge, for amd64: install micromamba, and allow conda in %s", reasons.String(), SourcesVariable)
	}
	if !mayBuild {
		return nil, fmt.Errorf("%sadd build to %s to compile it", reasons.String(), SourcesVariable)
	}
	return built, c.build(ctx, wanted, built)
}
