// Command build builds Steading's installation artifacts, and pushes them to a registry or writes them to a directory.
package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"text/tabwriter"

	"github.com/alecthomas/kong"

	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/package/release"
)

type command struct {
	Registry string   `default:"ghcr.io/steading-dev" help:"Registry and path prefix of all artifacts. Loopback registries are accessed over plain HTTP."`
	Flat     bool     `help:"Put every artifact directly below the registry's path. Default: only on Docker Hub."`
	Version  string   `required:"" help:"Version of the packages, the 'steading' chart and the default image, such as v0.1.0."`
	ImageTag []string `help:"Tags of the default image. Default: the version."`
	Base     string   `help:"Base image that provides a shell and tools for the default image. Default: none."`
	Platform []string `default:"linux/amd64,linux/arm64" help:"Platforms to build for."`
	External bool     `help:"Leave the binaries out of the packages, for a Crossplane with --package-runtime=External."`
	Source   string   `default:"." type:"existingdir" help:"Root of the source tree."`

	Push push `cmd:"" help:"Build everything and push it."`
	Save save `cmd:"" help:"Build everything and write it to a directory: .xpkg files, charts as .tgz, the image's .tar."`

	Settings settings `cmd:"" help:"Print the ClusterProviderConfig that refers to the artifacts published by the push command."`
	Plugin   plugin   `cmd:"" help:"Build the archives and the krew manifest of kubectl steading, and write them to a directory."`
	Release  files    `cmd:"" help:"Write all files of a release to a directory, with checksums and a bill of materials."`
}

func (c *command) options() build.Options {
	host, repository, _ := strings.Cut(c.Registry, "/")
	return build.Options{
		RepoDir: c.Source, Registry: host, Repository: repository, Flat: c.Flat, Version: c.Version, ImageTags: c.ImageTag, Base: c.Base,
		Platforms: c.Platform, External: c.External, Progress: func(what string) { fmt.Fprintln(os.Stderr, what) },
	}
}

type push struct{}

// Run builds everything, pushes it and shows what it built.
func (push) Run(ctx context.Context, c *command) error {
	a, err := build.PushAll(ctx, c.options())
	if err != nil {
		return err
	}
	return show(os.Stdout, a)
}

type save struct {
	Dir string `arg:"" help:"Output directory. It is created if it does not exist."`
}

// Run builds everything, writes it to a folder and shows what it built.
func (s save) Run(ctx context.Context, c *command) error {
	a, err := build.All(ctx, c.options())
	if err != nil {
		return err
	}
	for _, one := range a.All() {
		if err := build.Save(one, s.Dir); err != nil {
			return err
		}
	}
	return show(os.Stdout, a)
}

type settings struct{}

// Run prints the ClusterProviderConfig that refers to the published artifacts.
func (settings) Run(c *command) error {
	text, err := build.Settings(c.options())
	if err != nil {
		return err
	}
	_, err = io.WriteString(os.Stdout, text)
	return err
}

type plugin struct {
	Dir string `arg:"" help:"Output directory. It is created if it does not exist."`
	URL string `default:"https://github.com/steading-dev/steading/releases/download" help:"URL at which the archives will be published, without the version."`
}

// Run builds the plugin for each platform.
func (p plugin) Run(ctx context.Context, c *command) error {
	return build.Plugin{RepoDir: c.Source, Version: c.Version, URL: p.URL, Platforms: c.Platform}.Save(ctx, p.Dir)
}

type files struct {
	Dir            string   `arg:"" help:"Output directory, which must be empty. It is created if it does not exist."`
	URL            string   `default:"https://github.com/steading-dev/steading/releases/download" help:"URL at which the files will be published, without the version."`
	PluginPlatform []string `required:"" help:"Platforms to build the plugin for."`
}

// Run writes the release and shows what it built.
func (f files) Run(ctx context.Context, c *command) error {
	a, err := release.Save(ctx, c.options(), build.Plugin{RepoDir: c.Source, Version: c.Version, URL: f.URL, Platforms: f.PluginPlatform}, f.Dir)
	if err != nil {
		return err
	}
	return show(os.Stdout, a)
}

// show prints the built artifacts as a table.
func show(w io.Writer, a *build.Artifacts) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	rows := []string{"NAME\tVERSION\tDIGEST\tSIZE\n"}
	for _, one := range a.All() {
		rows = append(rows, fmt.Sprintf("%s\t%s\t%s\t%.1f MiB\n", one.Repository, strings.Join(one.Tags, ","), one.Digest, float64(one.Size)/(1<<20)))
	}
	if _, err := io.WriteString(t, strings.Join(rows, "")); err != nil {
		return err
	}
	return t.Flush()
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()
	c := &command{}
	k := kong.Parse(c, kong.Description("Builds Steading's packages, charts and images."), kong.BindTo(ctx, (*context.Context)(nil)))
	k.FatalIfErrorf(k.Run(c))
}
