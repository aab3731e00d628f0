package toolchain

import (
	"context"
	"fmt"
	"net"
	"runtime"
	"slices"
	"time"
)

// An offer describes the prebuilt tools of one project from one source.
type offer struct {
	source   Source
	dir      string // directory of the tools in the cache
	unusable error
}

// offers returns the project's offers from the allowed sources, in order of preference.
func (c *Cache) offers(p project) []offer {
	var offers []offer
	for _, source := range []Source{Release, Conda} {
		files := p.files(source, runtime.GOARCH)
		if len(files) == 0 || !slices.Contains(c.allowed, source) {
			continue
		}
		o := offer{source: source}
		if p.port != "" && !c.options.FixedPorts {
			o.unusable = fmt.Errorf("the prebuilt binary needs exclusive use of port %s", p.port)
		}
		var content []string
		for _, file := range files {
			if c.pins[file] == "" {
				o.unusable = fmt.Errorf("no checksum is pinned for %s", file)
			}
			content = append(content, c.pins[file])
		}
		for _, tool := range p.tools {
			content = slices.Concat(content, []string{string(tool)}, recipes[tool].assets)
		}
		o.dir = c.folder(p.name, source, content...)
		offers = append(offers, o)
	}
	return offers
}

// FixedPortsFree reports whether the fixed ports that released binaries need are free.
func FixedPortsFree(ctx context.Context) bool {
	for _, p := range projects {
		if p.port == "" {
			continue
		}
		l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", ":"+p.port)
		if err != nil {
			return false
		}
		_ = l.Close()
	}
	return true
}

func (o offer) folders(tools []Tool) map[Tool]string {
	dirs := map[Tool]string{}
	for _, tool := range tools {
		dirs[tool] = o.dir
	}
	return dirs
}

// fetch puts all of the project's tools, and their assets, into the offer's folder.
func (c *Cache) fetch(ctx context.Context, p project, o offer) error {
	if o.unusable != nil {
		return o.unusable
	}
	fetch := c.fetchRelease
	if o.source == Conda {
		fetch = c.fetchConda
	}
	return c.fill(ctx, p.name, o.dir, func(dir string) error {
		began := time.Now()
		if err := fetch(ctx, p, dir); err != nil {
			return err
		}
		for _, tool := range p.tools {
			if err := c.copyAssets(ctx, recipes[tool], dir); err != nil {
				return err
			}
		}
		c.logf(p.name, "fetched and verified in %s", since(began))
		return nil
	})
}
