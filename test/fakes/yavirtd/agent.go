package yavirtd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"google.golang.org/grpc"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/conformance/guest"
	"github.com/steading-dev/steading/providers/engine/virt/yavirt"
)

func running(m *machine) error {
	if m.Status != "running" {
		return errors.New("exec on a non-running guest")
	}
	return nil
}

// ExecuteGuest simulates the commands of the conformance suite. A failing command returns an error that contains its output.
func (s *server) ExecuteGuest(ctx context.Context, c *yavirt.Command) (*yavirt.Output, error) {
	if err := s.with(c.GetId(), running); err != nil {
		return nil, err
	}
	var stdout, stderr bytes.Buffer
	if code := guest.Run(ctx, c.GetArgs(), nil, engine.Streams{Stdin: &bytes.Buffer{}, Stdout: &stdout, Stderr: &stderr}); code != 0 {
		return nil, fmt.Errorf("return %d; stdout: %s; stderr: %s: exec return code is non-zero", code, &stdout, &stderr)
	}
	return &yavirt.Output{Data: append(stdout.Bytes(), stderr.Bytes()...)}, nil
}

// CopyToGuest stores all received data, and reports a failure in its response.
func (s *server) CopyToGuest(stream grpc.ClientStreamingServer[yavirt.GuestFile, yavirt.Copied]) error {
	first, err := stream.Recv()
	var content []byte
	for part := first; err == nil; part, err = stream.Recv() {
		content = append(content, part.GetContent()[:part.GetSize()]...)
	}
	err = s.with(first.GetId(), func(m *machine) error {
		m.files[first.GetPath()] = content
		return nil
	})
	return stream.SendAndClose(&yavirt.Copied{Failed: err != nil, Message: fmt.Sprint(err)})
}

func (s *server) Cat(f *yavirt.GuestFile, stream grpc.ServerStreamingServer[yavirt.Chunk]) error {
	return s.with(f.GetId(), func(m *machine) error {
		content, ok := m.files[f.GetPath()]
		if !ok || running(m) != nil {
			return errors.New("the guest's agent cannot open " + f.GetPath())
		}
		return send(stream, content)
	})
}

func (s *server) Log(l *yavirt.LogLines, stream grpc.ServerStreamingServer[yavirt.Chunk]) error {
	return s.with(l.GetId(), func(m *machine) error {
		lines := slices.Collect(bytes.Lines(m.files["/var/log/syslog"]))
		if l.GetLast() >= 0 {
			lines = lines[max(0, len(lines)-int(l.GetLast())):]
		}
		return send(stream, bytes.Join(lines, nil))
	})
}

func send(stream grpc.ServerStreamingServer[yavirt.Chunk], content []byte) error {
	for chunk := range slices.Chunk(content, 64<<10) {
		if err := stream.Send(&yavirt.Chunk{Data: chunk}); err != nil {
			return err
		}
	}
	return nil
}
