package conformance

import (
	"context"
	"slices"
	"strings"

	"github.com/steading-dev/steading/providers/engine"
)

func images(ctx context.Context, t *trial) {
	e := t.Engine
	image, err := e.Image(ctx, t.Image)
	t.must(err)
	digest, err := e.RemoteDigest(ctx, t.Image, t.Logins)
	if t.offers(Digests, err) {
		equal(t, "the image has the registry's digest", slices.Contains(image.Digests, digest), true)
	}
	all, err := e.ListImages(ctx)
	t.must(err)
	equal(t, "the image is listed", slices.ContainsFunc(all, func(i engine.Image) bool { return i.ID == image.ID && slices.Contains(i.Names, t.Image) }), true)
	for _, name := range []string{"", "..", "../images", hostile} {
		t.fails("image "+name, errOf(e.Image(ctx, name)), engine.ErrInvalid)
		t.fails("pulling "+name, e.Pull(ctx, name, nil), engine.ErrInvalid)
		t.fails("removing "+name, e.RemoveImage(ctx, name), engine.ErrInvalid)
	}
	absent := t.spec("sleep")
	absent.Image = t.Repository + "/absent:1"
	if t.has(Kernel) && e.Pull(ctx, absent.Image, t.Logins) == nil {
		t.Error("an image that does not exist was pulled")
	}
	t.fails("a workload without its image", errOf(t.try(ctx, absent)), engine.ErrNotFound)
	t.must(e.Prune(ctx))
	t.fails("a named image after pruning", errOf(e.Image(ctx, t.Image)), nil)
}

func commit(ctx context.Context, t *trial) {
	e, spec, tags := t.Engine, t.spec("sleep"), []string{t.Repository + "/committed:1", t.Repository + "/committed:2"}
	if t.has(Env) {
		spec.Env = map[string]string{"SECRET": "secret"}
	}
	w := t.start(ctx, spec)
	t.write(ctx, w, "/added", "added")
	if !t.offers(Commit, e.Commit(ctx, w.id, tags)) {
		return
	}
	equal(t, "state after the commit", t.inspect(ctx, w).State, engine.Running)
	t.fails("a commit without a name", e.Commit(ctx, w.id, nil), engine.ErrInvalid)
	t.must(e.Push(ctx, tags[1], t.Logins))
	for _, name := range tags {
		t.must(e.RemoveImage(ctx, name))
		t.fails("a removed image", errOf(e.Image(ctx, name)), engine.ErrNotFound)
	}
	t.must(e.Pull(ctx, tags[1], t.Logins))
	spec.Image, spec.Env = tags[1], nil
	w = t.start(ctx, spec)
	t.fails("removing an image in use", e.RemoveImage(ctx, tags[1]), engine.ErrConflict)
	if t.has(Kernel) {
		equal(t, "the added file", t.run(ctx, w, "read", "/added"), "added")
		equal(t, "the first workload's variable", t.run(ctx, w, "env", "SECRET"), "")
	}
}

func build(ctx context.Context, t *trial) {
	spec, log := t.spec("sleep"), &strings.Builder{}
	spec.Image = t.Repository + "/built:1"
	try := func(steps string) error {
		archive, err := engine.BuildContext(map[string]string{"Dockerfile": "FROM " + t.Image + "\n" + steps, "a/note": "note"})
		t.must(err)
		return t.Engine.Build(ctx, engine.Build{Context: archive, Names: []string{spec.Image}, Args: map[string]string{"TO": "/built"}, Logins: t.Logins}, log)
	}
	if !t.offers(Build, try("ARG TO\nCOPY a/note $TO\n")) {
		return
	}
	if w := t.create(ctx, spec); t.has(Kernel) {
		equal(t, "the copied file", t.read(ctx, w, "/built"), "note")
		equal(t, "the log names the steps", strings.Contains(log.String(), "COPY a/note"), true)
		equal(t, "a failing step is an error", try("COPY absent /\n") != nil, true)
	}
}
