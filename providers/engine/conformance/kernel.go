package conformance

import (
	"context"
	"fmt"
	"io/fs"
	"net/http"
	"net/netip"
	"strings"
	"time"

	"github.com/steading-dev/steading/providers/engine"
)

func stops(ctx context.Context, t *trial) {
	for _, c := range []struct {
		command string
		grace   time.Duration
		code    int
	}{{"sleep", time.Minute, 0}, {"stubborn", time.Second, 137}, {"stubborn", 0, 137}} {
		w := t.start(ctx, t.spec(c.command))
		t.await(ctx, "the workload handles signals", func() bool { return t.log(ctx, w, engine.LogOptions{}) != "" })
		if c.grace == 0 {
			brief, cancel := context.WithTimeout(ctx, 500*time.Millisecond)
			t.fails("a stop that is cancelled during its grace period", t.Engine.Stop(brief, w.id, time.Hour), context.DeadlineExceeded)
			cancel()
		}
		t.must(t.Engine.Stop(ctx, w.id, c.grace))
		equal(t, fmt.Sprintf("exit code of %s with a grace period of %s", c.command, c.grace), t.wait(ctx, w), c.code)
	}
	spec := t.spec()
	spec.Command = []string{"/absent"}
	if err := t.Engine.Start(ctx, t.create(ctx, spec).id); !strings.Contains(fmt.Sprint(err), "/absent") {
		t.Errorf("starting a command that does not exist: %v", err)
	}
}

func lastRun(ctx context.Context, t *trial) {
	restarter, ok := t.Engine.(engine.Restarter)
	if !ok {
		t.Fatal("an engine with real processes must implement Restarter, so that environments can be stopped")
	}
	w := t.start(ctx, t.spec("await", "/end"))
	t.must(restarter.SetRestart(ctx, w.id, false))
	t.write(ctx, w, "/end", "now")
	t.await(ctx, "the workload stays stopped", func() bool { return t.inspect(ctx, w).State == engine.Stopped })
	equal(t, "restarts", t.inspect(ctx, w).Restarts, 0)
}

func lostVolume(ctx context.Context, t *trial) {
	spec := t.spec("sleep")
	spec.Volumes = map[string]string{"data": "/data"}
	w := t.create(ctx, spec)
	equal(t, "the volume's path", t.inspect(ctx, w).Volumes["data"], "/data")
	t.must(t.Engine.Remove(ctx, w.ref, engine.RemoveOptions{KeepVolumes: true}))
	_, left := t.inspect(ctx, w).Volumes["data"]
	equal(t, "the volume is left", left, true)
	spec.Volumes["lost"], spec.Existing = "/lost", []string{"data", "lost"}
	t.fails("a workload whose volume is lost", errOf(t.Engine.Create(ctx, w.ref, spec, t.limits(1))), engine.ErrNotFound)
	_, made := t.inspect(ctx, w).Volumes["lost"]
	equal(t, "the lost volume is recreated", made, false)
}

func confinement(ctx context.Context, t *trial) {
	spec := t.spec("sleep")
	spec.User, spec.WorkingDir, spec.Volumes = "1234:5678", "/data", map[string]string{"data": "/data"}
	spec.CapDrop, spec.CapAdd, spec.ShmSize = []string{"ALL"}, []string{"CHOWN"}, 96<<20
	w := t.create(ctx, spec)
	t.must(t.Engine.CopyTo(ctx, w.id, engine.File{Path: "/data", UID: 1234, GID: 5678, Mode: fs.ModeDir | 0o755}, nil))
	t.must(t.Engine.Start(ctx, w.id))
	equal(t, "user in Inspect", t.inspect(ctx, w).User, spec.User)
	equal(t, "user and working directory", t.run(ctx, w, "id"), "1234 5678 /data")
	equal(t, "a command's user and working directory", t.output(ctx, w, engine.Command{Args: argv("id"), User: "7:8", WorkingDir: "/"}), "7 8 /")
	t.run(ctx, w, "append", "/data/own", "own")
	equal(t, "what the user wrote to the volume", t.read(ctx, w, "/data/own"), "own")
	equal(t, "the size of /dev/shm", strings.Contains(t.run(ctx, w, "read", "/proc/self/mounts"), "size=98304k"), true)
	status := t.run(ctx, w, "read", "/proc/self/status")
	for _, want := range []string{"NoNewPrivs:\t1", "CapBnd:\t0000000000000001"} {
		equal(t, want, strings.Contains(status, want), true)
	}
	if meter, ok := t.Engine.(engine.Meter); ok {
		if used, err := meter.Usage(ctx, w.id); err != nil || used.CPUSeconds <= 0 || used.Memory == 0 || used.Memory > 128<<20 {
			t.Errorf("usage: %+v, %v", used, err)
		}
	}
	equal(t, "limits", t.run(ctx, w, "limits"), "100000 134217728 256")
	t.must(t.Engine.SetLimits(ctx, w.id, engine.Limits{MilliCPU: 750, Memory: 96 << 20, Tasks: 128}))
	equal(t, "lowered limits", t.run(ctx, w, "limits"), "75000 100663296 128")
}

func terminal(ctx context.Context, t *trial) {
	resized := func(what string, call func(engine.Streams) error) {
		sizes, out := make(chan engine.Size, 1), &strings.Builder{}
		sizes <- engine.Size{Rows: 33, Columns: 111}
		t.must(call(engine.Streams{Stdout: out, Resize: sizes}))
		equal(t, what, out.String(), "33x111\r\n")
	}
	w := t.start(ctx, t.spec("sleep"))
	resized("a command's terminal", func(s engine.Streams) error {
		return errOf(t.Engine.Exec(ctx, w.id, engine.Command{Args: argv("size", "33x111"), TTY: true}, s))
	})
	if t.has(Input) {
		spec := t.spec("size", "33x111")
		spec.TTY = true
		w = t.start(ctx, spec)
		resized("the main terminal", func(s engine.Streams) error { return t.Engine.Attach(ctx, w.id, s) })
		t.wait(ctx, w)
		equal(t, "the workload's log", t.log(ctx, w, engine.LogOptions{}), "33x111\r\n")
	}
}

func health(ctx context.Context, t *trial) {
	spec := t.spec("sleep")
	spec.Health = &engine.HealthCheck{Command: argv("read", "/well"), Interval: time.Second, Timeout: time.Minute}
	w := t.start(ctx, spec)
	equal(t, "unhealthy at first", t.inspect(ctx, w).Unhealthy, true)
	t.write(ctx, w, "/well", "yes")
	t.await(ctx, "the workload is healthy", func() bool { return !t.inspect(ctx, w).Unhealthy })
}

func ports(ctx context.Context, t *trial) {
	at := netip.AddrPortFrom(t.Address, 19080)
	spec := engine.Spec{Image: t.Image, Publish: map[uint16]netip.AddrPort{8080: at}}
	w := t.create(ctx, spec)
	equal(t, "port before the start", t.inspect(ctx, w).Ports[8080], at)
	t.must(t.Engine.Start(ctx, w.id))
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+at.String()+"/run", nil)
	t.must(err)
	direct := &http.Client{Transport: &http.Transport{DialContext: t.Dial, DisableKeepAlives: true}, Timeout: 10 * time.Second}
	t.await(ctx, "the image's entrypoint answers", func() bool {
		resp, err := direct.Do(req)
		return err == nil && resp.Body.Close() == nil && resp.StatusCode == http.StatusOK
	})
	t.fails("a second workload on the port", t.Engine.Start(ctx, t.create(ctx, spec).id), engine.ErrPortInUse)
}
