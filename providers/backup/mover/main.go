package mover

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"
)

const (
	reportEvery = 2 * time.Second
	// stageEvery is the polling interval for stage changes. It is short, because the environment may stay frozen until a new stage is
	// reported.
	stageEvery = 20 * time.Millisecond
	// memoryLimit leaves room for the binary's code within 128 MiB. Most of the heap is buffers, so gcPercent allows little garbage on top
	// of it.
	memoryLimit, gcPercent = 108 << 20, 30
)

// Main runs the mover's command line and returns the exit code. args excludes the binary's name.
func Main(args []string) int {
	var err error
	switch {
	case len(args) == 2 && args[0] == "install":
		err = install(args[1])
	case (len(args) == 2 || len(args) == 3) && args[0] == "run":
		report := runFile(args[1])
		_, _ = os.Stdout.Write(line(report))
		if len(args) == 3 {
			err = os.WriteFile(args[2], line(report), 0o600)
		}
		if err == nil && !report.Done {
			return 1
		}
	default:
		err = errors.New("usage: unit install DESTINATION | run ORDER [RESULT]")
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return 0
}

// install copies this binary, so that a container with another image can run it.
func install(destination string) error {
	self, err := os.Open("/proc/self/exe")
	if err != nil {
		return err
	}
	defer func() { _ = self.Close() }()
	file, err := os.Create(destination) //nolint:gosec // The caller chooses the path.
	if err != nil {
		return err
	}
	_, err = io.Copy(file, self)
	return errors.Join(err, file.Chmod(0o755), file.Close())
}

func runFile(path string) Report {
	debug.SetMemoryLimit(memoryLimit)
	debug.SetGCPercent(gcPercent)
	read := func() (Order, error) {
		file, err := os.ReadFile(path) //nolint:gosec // The caller chooses the path.
		if err != nil {
			return Order{}, err
		}
		return ParseOrder(file)
	}
	order, err := read()
	if err != nil {
		return Report{Reason: InvalidOrder, Message: oneLine(err.Error())}
	}

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	u := &Mover{Order: order, Env: os.Environ(), Reread: read}
	result := make(chan Report)
	go func() { result <- u.Run(ctx) }()
	var said Stage
	for saidAt := (time.Time{}); ; {
		select {
		case report := <-result:
			return report
		case <-time.After(stageEvery):
			if now := u.Progress(); now.Stage != said || time.Since(saidAt) >= reportEvery {
				_, _ = os.Stdout.Write(line(now))
				said, saidAt = now.Stage, time.Now()
			}
		}
	}
}

func line(r Report) []byte {
	text, _ := json.Marshal(r) //nolint:errchkjson // A report has only strings, integers and booleans.
	return append(text, '\n')
}
