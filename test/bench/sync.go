package main

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/test/bench/figures"
)

const (
	rsync = "/usr/bin/rsync"
	// watchedFile is a compose file that serves a directory which both tools sync.
	watchedFile = `name: edits
services:
  web:
    build: .
    init: true
    command: [httpd, -f, -p, "8080", -h, /www]
    ports: ["PORT:8080"]
    develop: {watch: [{action: sync, path: ./www, target: /www}]}
`
	// copiedFile is a compose file that gives rsync its own volume, in a service with the usual share of resources.
	copiedFile = `name: copies
services:
  app: {image: IMAGE, init: true, command: [sleep, "99999"], volumes: ["./tree:/tree", "peer:/peer"]}
volumes: {peer: {}}
`
	// throughExec is the remote shell script for rsync. It uses SPDY, as Steading's file sync does.
	throughExec = "#!/bin/sh\nshift\nKUBECTL_REMOTE_COMMAND_WEBSOCKETS=false exec %s exec -i -n %s deployment/%s -- \"$@\"\n"
)

type syncOptions struct {
	Rounds int `name:"sync-rounds" default:"5" help:"How often a folder is synced."`
	Files  int `name:"sync-files" default:"50000" help:"How many files the larger folder has."`
}

// measureSync measures file sync. If it cannot run, it prints a notice and is skipped, unless it is the only requested part.
func (o *options) measureSync(ctx context.Context, r *figures.Run) error {
	if o.Sync.Rounds < 1 || o.Sync.Files < 10 {
		return errors.New("cannot measure the sync: give at least one round and ten files")
	}
	return o.withStackTools(ctx, onlySync, func(tools stackTools) (err error) {
		s := &figures.Sync{Circumstances: tools.circumstances, Rounds: o.Sync.Rounds}
		if err := tools.measureEdits(ctx, s, 4*o.Sync.Rounds, o.Sync.Files); err != nil {
			return err
		}
		c, err := tools.startCopies(ctx)
		if err != nil {
			return err
		}
		if s.Small, err = c.measure(ctx, o.Sync.Files/10, o.Sync.Rounds); err != nil {
			return err
		}
		if s.Large, err = c.measure(ctx, o.Sync.Files, o.Sync.Rounds); err != nil {
			return err
		}
		s.Machine.LoadAtEnd = loadAverage()
		r.Sync = s
		return nil
	})
}

func writeFiles(folder string, files map[string]string) (err error) {
	for file, text := range files {
		file = filepath.Join(folder, file)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o755)) //nolint:gosec // Containers read them, and one is a script.
	}
	return err
}

// measureEdits alternates between up --watch and docker compose watch. The first edit only confirms that each watch has started.
func (t stackTools) measureEdits(ctx context.Context, s *figures.Sync, edits, files int) error {
	ctx, cancel := context.WithCancel(ctx) // Canceling stops the watches.
	defer cancel()
	l, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	_, port, _ := net.SplitHostPort(l.Addr().String()) // A listener's address is always valid.
	_ = l.Close()
	watches := []struct {
		tool       *stackTool
		line, host string
		took       []time.Duration
	}{{tool: t.ours, line: t.ours.up + " --watch", host: "127.0.0.1"}, {tool: t.theirs, line: "watch", host: t.dockerAddress}}
	folder := func(i int) string { return filepath.Join(t.platform.Plane.Dir(), "edits"+strconv.Itoa(i), "edits") }
	for i, w := range watches {
		if err := writeFiles(folder(i), map[string]string{
			"compose.yaml": strings.ReplaceAll(watchedFile, "PORT", port), "Dockerfile": "FROM " + t.image + "\nCOPY www /www\n", "www/page": "",
		}); err != nil {
			return err
		}
		cmd := w.tool.command(ctx, folder(i), w.line)
		cmd.Stderr = os.Stderr
		if err := cmd.Start(); err != nil {
			return err
		}
		go cmd.Wait() //nolint:errcheck // If the watch exits, the wait for the next edit fails.
	}
	for edit := range edits + 1 {
		for i := range watches {
			w := &watches[i]
			took, err := timeEdit(ctx, filepath.Join(folder(i), "www", "page"), "http://"+net.JoinHostPort(w.host, port)+"/page", edit == 0)
			if err != nil {
				return err
			}
			say("%s: the edit is served after %.3fs", filepath.Base(w.tool.program), took.Seconds())
			w.took = append(w.took, took)
		}
	}
	beside, err := timeEditsBeside(ctx, folder(0), "http://"+net.JoinHostPort(watches[0].host, port)+"/page", edits, files)
	if err != nil {
		return err
	}
	s.Edit = figures.LatencyOf(0, watches[0].took[1:], watches[1].took[1:])
	s.LargeEdit = new(figures.LatencyOf(0, beside, watches[0].took[1:]))
	cancel()
	_, err = t.ours.run(context.WithoutCancel(ctx), folder(0), t.ours.remove)
	return err
}

// timeEditsBeside moves many files into a watched project, and times the same edit again.
func timeEditsBeside(ctx context.Context, project, address string, edits, files int) (took []time.Duration, _ error) {
	parked := filepath.Join(filepath.Dir(project), "parked")
	if err := writeFiles(parked, sourceFiles(files)); err != nil {
		return nil, err
	}
	if err := os.Rename(parked, filepath.Join(project, "www", "many")); err != nil {
		return nil, err
	}
	const waiting = 2 // The first edits wait for the new files to be copied.
	for range waiting + edits {
		one, err := timeEdit(ctx, filepath.Join(project, "www", "page"), address, false)
		if err != nil {
			return nil, err
		}
		say("beside %d files the edit is served after %.3fs", files, one.Seconds())
		took = append(took, one)
	}
	return took[waiting:], nil
}

// timeEdit saves the file after a pause, and polls until the response changes. With repeat it saves repeatedly, for a watch that is still
// starting.
func timeEdit(ctx context.Context, file, address string, repeat bool) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, stackTimeout)
	defer cancel()
	time.Sleep(time.Second)
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return 0, err
	}
	direct, page := &http.Transport{}, ""
	for saved := (time.Time{}); ctx.Err() == nil; time.Sleep(5 * time.Millisecond) {
		if page == "" || repeat && time.Since(saved) > 5*time.Second {
			saved = time.Now()
			page = saved.String()
			if err := os.WriteFile(file, []byte(page), 0o600); err != nil {
				return 0, err
			}
		}
		if answer, err := direct.RoundTrip(request); err == nil {
			got, _ := io.ReadAll(answer.Body)
			if _ = answer.Body.Close(); string(got) == page {
				return time.Since(saved), nil
			}
		}
	}
	return 0, fmt.Errorf("%s does not serve the edit: %w", address, ctx.Err())
}

// copies is an environment to which both Steading's sync and rsync copy the same directory tree.
type copies struct {
	folder     string
	ours, peer *stackTool
}

func (t stackTools) startCopies(ctx context.Context) (copies, error) {
	c := copies{folder: filepath.Join(t.platform.Plane.Dir(), "copies"), ours: t.ours, peer: &stackTool{program: rsync, env: t.ours.env}}
	image, err := pushWithRsync(ctx, t.image)
	if err != nil {
		return c, err
	}
	shell := fmt.Sprintf(throughExec, t.platform.Kubectl(), names.EnvironmentNamespace(stackTenant, "copies"), names.ServiceWorkload(stackTenant, "app"))
	if err := writeFiles(c.folder, map[string]string{"compose.yaml": strings.ReplaceAll(copiedFile, "IMAGE", image), "shell": shell}); err != nil {
		return c, err
	}
	_, err = c.ours.run(ctx, c.folder, "up stack/NAME --cpu 4 --memory 2Gi --storage 10Gi")
	return c, err
}

// pushWithRsync adds this machine's rsync to an image.
func pushWithRsync(ctx context.Context, base string) (string, error) {
	if err := local.InstallPrograms(ctx, func(line string) { say("%s", line) }, "the benchmark of the sync", map[string]string{rsync: "rsync"}); err != nil {
		return "", err
	}
	linked, err := exec.CommandContext(ctx, "ldd", rsync).Output()
	layer := &bytes.Buffer{}
	w := tar.NewWriter(layer)
	for _, file := range slices.Concat([][]string{{"", rsync}}, regexp.MustCompile(`(/\S+) \(0x`).FindAllStringSubmatch(string(linked), -1)) {
		content, failure := os.ReadFile(file[1])
		err = errors.Join(err, failure)
		_ = w.WriteHeader(&tar.Header{Name: file[1][1:], Mode: 0o755, Size: int64(len(content))}) // Write errors are returned by Close.
		_, _ = w.Write(content)
	}
	tag, failure := name.NewTag(base, name.Insecure)
	if err := errors.Join(err, failure, w.Close()); err != nil {
		return "", err
	}
	image, err := remote.Image(tag, remote.WithContext(ctx))
	if err != nil {
		return "", err
	}
	if image, err = mutate.AppendLayers(image, static.NewLayer(layer.Bytes(), types.DockerUncompressedLayer)); err != nil {
		return "", err
	}
	return tag.Tag("rsync").String(), remote.Write(tag.Tag("rsync"), image, remote.WithContext(ctx))
}

// measure times the copies. In each round it moves the tree into the mounted directory and out again, so that both tools start with an
// empty destination.
func (c copies) measure(ctx context.Context, files, rounds int) (figures.Copies, error) {
	parked, tree := filepath.Join(c.folder, "parked"+strconv.Itoa(files)), filepath.Join(c.folder, "tree")
	if err := writeFiles(parked, sourceFiles(files)); err != nil {
		return figures.Copies{}, err
	}
	const sync, copyAll = "sync stack/NAME", "-a --delete --rsync-path " + rsync + " -e ./shell tree/ app:/peer/"
	steps := []struct {
		tool *stackTool
		line string
	}{{c.ours, sync}, {c.ours, sync}, {c.peer, copyAll}, {c.peer, copyAll}}
	took := make([][]time.Duration, len(steps))
	for range rounds {
		if err := os.Rename(parked, tree); err != nil {
			return figures.Copies{}, err
		}
		// Wait, because the sync would reread files that were just written, and ext4 avoids inodes that were just freed.
		syscall.Sync()
		time.Sleep(6 * time.Second)
		for i, step := range steps {
			began := time.Now()
			if _, err := step.tool.run(ctx, c.folder, step.line); err != nil {
				return figures.Copies{}, err
			}
			took[i] = append(took[i], time.Since(began))
			say("%s: %d files after %.2fs", filepath.Base(step.tool.program), files, time.Since(began).Seconds())
		}
		counted, err := c.ours.run(ctx, c.folder, "exec stack/NAME app -- find /tree /peer -type f")
		if n := strings.Count(counted, "\n") + 1; err != nil || n != 2*files {
			return figures.Copies{}, errors.Join(fmt.Errorf("the two copies have %d files, and not %d", n, 2*files), err)
		}
		err = os.Rename(tree, parked)
		_, unsynced := c.ours.run(ctx, c.folder, sync)
		_, uncleared := c.ours.run(ctx, c.folder, "exec stack/NAME app -- rm -rf /peer/src")
		if err := errors.Join(err, unsynced, uncleared); err != nil {
			return figures.Copies{}, err
		}
	}
	return figures.Copies{Files: files, First: figures.LatencyOf(0, took[0], took[2]), Check: figures.LatencyOf(0, took[1], took[3])}, nil
}

// sourceFiles returns count files with up to 8 KiB of text each, twenty per directory.
func sourceFiles(count int) map[string]string {
	files, random := map[string]string{}, rand.New(rand.NewPCG(1, 1)) //nolint:gosec // Each run has the same files.
	for i := range count {
		var text strings.Builder
		for range 1 + random.IntN(200) {
			fmt.Fprintf(&text, "const value%05d = compute(%010d);\n", random.IntN(100_000), random.Uint32())
		}
		files[fmt.Sprintf("src/package%d/folder%d/file%d.js", i/400, i/20%20, i%20)] = text.String()
	}
	return files
}
