package wire

import (
	"io"
	"net"
	"net/http"
	"time"
)

// Greeting is the first line that the shim prints. It marks the end of any output from the user's login shell.
const Greeting = "steading-shim is ready\n"

// HTTP2 returns the HTTP/2 settings for the provider and the shim. Each call is an HTTP/2 stream within one SSH session, and can be
// canceled independently. The connection's flow-control window is the sum of all stream windows, so that a stalled call does not block
// other calls.
func HTTP2() (*http.Protocols, *http.HTTP2Config) {
	const calls, window = 1000, 1 << 20
	protocols := &http.Protocols{}
	protocols.SetUnencryptedHTTP2(true)
	return protocols, &http.HTTP2Config{
		MaxConcurrentStreams: calls, MaxReceiveBufferPerStream: window, MaxReceiveBufferPerConnection: calls * window,
		SendPingTimeout: 15 * time.Second, PingTimeout: 45 * time.Second,
	}
}

// Conn adapts an SSH session's input and output to a net.Conn. It does not support deadlines, which are not needed because HTTP/2 pings
// detect a dead peer.
func Conn(r io.Reader, w io.Writer, c io.Closer) net.Conn { return &conn{r, w, c} }

type conn struct {
	io.Reader
	io.Writer
	io.Closer
}

func (*conn) LocalAddr() net.Addr              { return &net.UnixAddr{} }
func (*conn) RemoteAddr() net.Addr             { return &net.UnixAddr{} }
func (*conn) SetDeadline(time.Time) error      { return nil }
func (*conn) SetReadDeadline(time.Time) error  { return nil }
func (*conn) SetWriteDeadline(time.Time) error { return nil }
