package redissave

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
)

// maxReply limits the length of a string in a reply.
const maxReply = 1 << 20

// A replyError is an error reply of the server.
type replyError string

func (e replyError) Error() string { return "the server returned " + string(e) }

// A conn is a connection that uses version 2 of the Redis protocol.
type conn struct {
	net.Conn
	in *bufio.Reader
}

func dial(ctx context.Context, address string) (*conn, error) {
	c, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	if tcp, ok := c.(*net.TCPConn); ok {
		_ = tcp.SetLinger(0) // On error, the socket stays in TIME_WAIT, which delays an idle stop.
	}
	deadline, _ := ctx.Deadline()
	return &conn{Conn: c, in: bufio.NewReader(c)}, c.SetDeadline(deadline)
}

// call sends a command, and returns the strings of its reply.
func (c *conn) call(command ...string) ([]string, error) {
	request := fmt.Appendf(nil, "*%d\r\n", len(command))
	for _, word := range command {
		request = fmt.Appendf(request, "$%d\r\n%s\r\n", len(word), word)
	}
	if _, err := c.Write(request); err != nil {
		return nil, err
	}
	return c.read()
}

func (c *conn) read() (all []string, _ error) {
	line, err := c.in.ReadString('\n')
	if err != nil {
		return nil, err
	}
	kind, text := line[0], strings.TrimSpace(line[1:])
	length, err := strconv.Atoi(text)
	switch {
	case kind == '-':
		return nil, replyError(text)
	case kind != '$' && kind != '*':
		return []string{text}, nil
	case err != nil || length > maxReply:
		return nil, errors.New("the reply is not in the Redis protocol format")
	case kind == '$' && length >= 0:
		content := make([]byte, length+len("\r\n"))
		_, err := io.ReadFull(c.in, content)
		return []string{string(content[:length])}, err
	}
	for range length {
		element, err := c.read()
		if err != nil {
			return nil, err
		}
		all = append(all, element...)
	}
	return all, nil
}

// setting returns the value of a setting, and whether the server reports it.
func (c *conn) setting(name string) (string, bool) {
	reply, err := c.call("CONFIG", "GET", name)
	if err != nil || len(reply) != 2 {
		return "", false
	}
	return reply[1], true
}

// persistence returns the fields of INFO persistence.
func (c *conn) persistence() (map[string]string, error) {
	reply, err := c.call("INFO", "persistence")
	fields := map[string]string{}
	for line := range strings.FieldsSeq(strings.Join(reply, "")) {
		name, value, _ := strings.Cut(line, ":")
		fields[name] = value
	}
	return fields, err
}
