package testlogin

import (
	"net"
	"sync/atomic"
)

// Cut makes the connections to the login service lose their responses without an error, as a broken network does, while meanwhile runs.
// Those connections do not recover.
func (l *Login) Cut(meanwhile func()) {
	l.cuts.Add(1)
	defer l.cuts.Add(1)
	meanwhile()
}

// A cuttableListener accepts connections that [Login.Cut] can break.
type cuttableListener struct {
	net.Listener
	// cuts counts the beginnings and ends of cuts, so it is odd during a cut.
	cuts *atomic.Int64
}

func (l cuttableListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return cuttableConn{Conn: conn, cuts: l.cuts, openedAt: l.cuts.Load()}, nil
}

type cuttableConn struct {
	net.Conn
	cuts     *atomic.Int64
	openedAt int64
}

func (c cuttableConn) Write(p []byte) (int, error) {
	switch now := c.cuts.Load(); {
	case now%2 == 1:
		return len(p), nil
	case now != c.openedAt:
		return 0, net.ErrClosed
	default:
		return c.Conn.Write(p)
	}
}
