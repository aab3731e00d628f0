package build

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/steading-dev/steading/kubectl/project/compose"
)

// RecipeOf returns the recipe of a compose file's build, without a repository. The project provides the build's secrets, and may be nil.
func RecipeOf(b compose.Build, p *compose.Project) Recipe {
	r := Recipe{Name: b.Service}
	for _, service := range slices.Sorted(maps.Keys(b.Views)) {
		r.Views = append(r.Views, b.Views[service])
	}
	for _, c := range b.Copies {
		r.Copies = append(r.Copies, Copy(c))
	}
	c := b.Config
	if c == nil {
		r.From = b.Image
		return r
	}
	r.Context, r.Dockerfile, r.Inline, r.Contexts, r.Always = c.Context, c.Dockerfile, c.DockerfileInline, c.AdditionalContexts, c.NoCache || c.Pull
	if p != nil {
		r.SecretFiles = p.SecretFilesOf(c)
	}
	r.Settings = flags("--target", c.Target)
	for _, name := range slices.Sorted(maps.Keys(c.Args)) {
		if value := c.Args[name]; value != nil {
			r.Settings = append(r.Settings, "--build-arg="+name+"="+*value)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(c.Labels)) {
		r.Settings = append(r.Settings, "--label="+name+"="+c.Labels[name])
	}
	r.Aids = slices.Concat(flags("--cache-from", c.CacheFrom...), flags("--cache-to", c.CacheTo...), flags("--no-cache-filter", c.NoCacheFilter...),
		flags("--network", c.Network), flags("--add-host", c.ExtraHosts.AsList(":")...), flags("--allow", c.Entitlements...))
	if c.NoCache {
		r.Aids = append(r.Aids, "--no-cache")
	}
	if c.Pull {
		r.Aids = append(r.Aids, "--pull")
	}
	if c.ShmSize > 0 {
		r.Aids = append(r.Aids, fmt.Sprintf("--shm-size=%d", c.ShmSize))
	}
	for name, limit := range c.Ulimits {
		r.Aids = append(r.Aids, fmt.Sprintf("--ulimit=%s=%d:%d", name, cmp.Or(limit.Single, limit.Soft), cmp.Or(limit.Single, limit.Hard)))
	}
	for _, key := range c.SSH {
		r.Aids = append(r.Aids, strings.TrimSuffix("--ssh="+key.ID+"="+key.Path, "="))
	}
	for _, use := range c.Secrets {
		id, secret := "--secret=id="+cmp.Or(use.Target, use.Source), p.Secrets[use.Source]
		if secret.File != "" {
			r.Aids = append(r.Aids, id+",src="+secret.File)
			continue
		}
		// Pass the secret's value to docker explicitly: the value may come from .env, which docker does not read.
		value, set := p.Environment[secret.Environment]
		if !set { // Skip a secret whose variable is unset: the Dockerfile determines whether the secret is required.
			continue
		}
		variable := fmt.Sprintf("STEADING_SECRET_%d", len(r.Env))
		r.Aids, r.Env = append(r.Aids, id+",env="+variable), append(r.Env, variable+"="+value)
	}
	return r
}

func flags(name string, values ...string) []string {
	var all []string
	for _, value := range values {
		if value != "" {
			all = append(all, name+"="+value)
		}
	}
	return all
}
