package conformance

import (
	"context"
	"io/fs"
	"strings"

	"github.com/steading-dev/steading/providers/engine"
)

func copies(ctx context.Context, t *trial) {
	w, content := t.create(ctx, t.spec("sleep")), noise()
	file := engine.File{Path: "/new/folder/" + hostile, Size: int64(len(content)), UID: 1234, GID: 5678, Mode: 0o640}
	t.must(t.Engine.CopyTo(ctx, w.id, file, strings.NewReader(content)))
	check := func(when string) {
		got, text, err := t.open(ctx, w, file.Path)
		t.must(err)
		equal(t, "file "+when, got, file)
		equal(t, "content "+when, text, content)
	}
	check("before the start")
	t.must(t.Engine.Start(ctx, w.id))
	check("while it runs")
	t.write(ctx, w, "/above", "a longer text")
	t.write(ctx, w, "/../../above", "inside")
	t.must(t.Engine.CopyTo(ctx, w.id, engine.File{Path: "/new", Mode: fs.ModeDir | 0o755}, nil))
	t.must(t.Engine.Stop(ctx, w.id, 0))
	check("after the stop")
	equal(t, "a path with ..", t.read(ctx, w, "/above"), "inside")
	t.unreadable(ctx, w, "/absent", engine.ErrNotFound)
	t.unreadable(ctx, w, "/new", engine.ErrInvalid)
	if t.Engine.CopyTo(ctx, w.id, engine.File{Path: "/short", Size: 10, Mode: 0o600}, strings.NewReader("x")) == nil {
		t.Error("truncated content was accepted")
	}
}

func volumes(ctx context.Context, t *trial) {
	spec := t.spec("sleep")
	spec.Volumes = map[string]string{"data": "/data"}
	w, err := t.try(ctx, spec)
	if !t.offers(Volumes, err) {
		return
	}
	t.write(ctx, w, "/data/kept", "kept")
	t.write(ctx, w, "/lost", "lost")
	t.must(t.Engine.Remove(ctx, w.ref, engine.RemoveOptions{KeepVolumes: true}))
	equal(t, "state with only volumes left", t.inspect(ctx, w).State, engine.Incomplete)
	w.id, err = t.Engine.Create(ctx, w.ref, spec, t.limits(1))
	t.must(err)
	equal(t, "a file in the volume", t.read(ctx, w, "/data/kept"), "kept")
	t.unreadable(ctx, w, "/lost", engine.ErrNotFound)
	t.must(t.Engine.Remove(ctx, w.ref, engine.RemoveOptions{}))
	w.id, err = t.Engine.Create(ctx, w.ref, spec, t.limits(1))
	t.must(err)
	t.unreadable(ctx, w, "/data/kept", engine.ErrNotFound)
}

func symlinks(ctx context.Context, t *trial) {
	spec := t.spec("sleep")
	spec.User = "0"
	w := t.start(ctx, spec)
	t.write(ctx, w, "/conformance/first", "first")
	for link, target := range map[string]string{"/absolute": "/conformance", "/relative": strings.Repeat("../", 16) + "conformance"} {
		t.run(ctx, w, "link", target, link)
		t.write(ctx, w, link+"/file", link)
		equal(t, "a file written through "+link, t.run(ctx, w, "read", "/conformance/file"), link)
	}
	t.run(ctx, w, "link", "/relative/first", "/last")
	equal(t, "a file read through two links", t.read(ctx, w, "/last"), "first")
}
