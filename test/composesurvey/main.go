// Command composesurvey counts how many of the compose files below a directory kubectl steading up can read, accepts, gets admitted, and gets
// ready.
//
//	go run ./test/composesurvey FOLDER                  # read and accepted, without a cluster
//	go run ./test/composesurvey -tenant globex FOLDER   # also admitted and ready, on the platform of KUBECONFIG
//
// It is meant for make up NODE=kwok, where nothing is built or pulled. One placeholder image replaces all builds, and all images other than
// Docker's official ones, because that platform does not allow them.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/signal"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/cli"
	"golang.org/x/sync/errgroup"
)

type options struct {
	tenant, standIn, kompose string
	parallel                 int
	timeout                  time.Duration
}

func main() {
	var o options
	flag.StringVar(&o.tenant, "tenant", "", "tenant in which each file is brought up, and deleted again (default: no cluster is asked)")
	flag.StringVar(&o.standIn, "image", path.Join(os.Getenv("STEADING_REGISTRY"), "stand-in:1"), "image that stands in for builds and unofficial images")
	flag.StringVar(&o.kompose, "kompose", "", "path of kompose, to count its results too")
	flag.IntVar(&o.parallel, "parallel", 3, "files that are tried at a time")
	flag.DurationVar(&o.timeout, "timeout", 3*time.Minute, "how long a stack may take to get ready")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx, o, flag.Args())
	if stop(); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options, args []string) error {
	if len(args) != 1 || o.parallel < 1 {
		return errors.New("give one folder with compose files at or below it; -help lists the flags")
	}
	folders, err := projects(args[0])
	if err != nil {
		return err
	}
	if len(folders) == 0 {
		return fmt.Errorf("there is no compose file at or below %s", args[0])
	}
	results := make([]result, len(folders))
	var group errgroup.Group
	group.SetLimit(o.parallel)
	for i, folder := range folders {
		group.Go(func() (err error) {
			if results[i], err = o.try(ctx, filepath.Join(args[0], folder)); ctx.Err() == nil {
				lines := append([]string{fmt.Sprintf("%-10s %s", results[i].reached, folder)}, results[i].reasons...)
				fmt.Println(strings.Join(lines, "\n             "))
			}
			return err
		})
	}
	if err := errors.Join(group.Wait(), ctx.Err()); err != nil {
		return err
	}
	o.sum(results)
	return nil
}

// projects returns the folders with a compose file, relative to the root.
func projects(root string) ([]string, error) {
	var folders []string
	err := fs.WalkDir(os.DirFS(root), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return fmt.Errorf("cannot search %s: %w", root, err)
		case entry.IsDir() && (entry.Name() == ".git" || entry.Name() == "node_modules"):
			return fs.SkipDir
		case slices.Contains(cli.DefaultFileNames, entry.Name()):
			folders = append(folders, filepath.Dir(name))
		}
		return nil
	})
	slices.Sort(folders)
	return slices.Compact(folders), err
}

func (o options) sum(results []result) {
	count := func(label string, counts func(result) bool) {
		n := 0
		for _, r := range results {
			if counts(r) {
				n++
			}
		}
		fmt.Printf("%4d %s\n", n, label)
	}
	fmt.Printf("\n%4d files\n", len(results))
	last := ready
	if o.tenant == "" {
		last = accepted
	}
	for s := read; s <= last; s++ {
		count(s.String(), func(r result) bool { return r.reached >= s })
	}
	if o.kompose != "" {
		count("converted by kompose", func(r result) bool { return r.kompose.converted })
		count("of those with a host name for each service", func(r result) bool { return r.kompose.named })
	}
}
