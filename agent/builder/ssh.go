//go:build linux

package builder

import (
	"context"
	"encoding/binary"
	"io"
	"net"
)

// maxPacket is OpenSSH's limit for a message to an agent.
const maxPacket = 256 << 10

// serveSSH listens on a socket that proxies one of the client's SSH agents, until ctx is canceled. The keys stay with the client.
func (c *client) serveSSH(ctx context.Context, id, socket string) error {
	l, err := new(net.ListenConfig).Listen(ctx, "unix", socket)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = l.Close() })
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			go c.relaySSH(id, conn)
		}
	}()
	return nil
}

func (c *client) relaySSH(id string, conn net.Conn) {
	defer conn.Close() //nolint:errcheck // Every response has already been written.
	for {
		var size uint32
		if binary.Read(conn, binary.BigEndian, &size) != nil || size > maxPacket {
			return
		}
		packet := make([]byte, size)
		if _, err := io.ReadFull(conn, packet); err != nil {
			return
		}
		answer := c.requestSSH(id, packet)
		if _, err := conn.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(answer))), answer...)); err != nil { //nolint:gosec // It is short.
			return
		}
	}
}

// requestSSH sends a packet to the client's SSH agent and returns the response, or nil once the client has disconnected.
func (c *client) requestSSH(id string, packet []byte) []byte {
	c.asking.Lock()
	defer c.asking.Unlock()
	if c.send(message{SSH: &sshRequest{ID: id, Packet: packet}}) != nil {
		return nil
	}
	return <-c.answers
}
