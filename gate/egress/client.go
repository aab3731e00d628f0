package egress

import (
	"bytes"
	"net"
)

// A client is a connection from a restricted pod.
type client struct {
	net.Conn
	// port is the port that the pod has connected to.
	port int32
	// serverName is the canonical name in the ClientHello. It is empty without TLS.
	serverName string
	// unread holds the bytes that were read to find the server name, and that have not been passed on yet.
	unread  bytes.Buffer
	release func()
}

// Read returns the unread bytes first.
func (c *client) Read(b []byte) (int, error) {
	if c.unread.Len() > 0 {
		return c.unread.Read(b)
	}
	return c.Conn.Read(b)
}

// Close closes the connection, and frees its place in the limit.
func (c *client) Close() error {
	c.release()
	return c.Conn.Close()
}
