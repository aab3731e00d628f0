package receivers

import (
	"encoding/base64"
	"io"
	"net"
	"net/mail"
	"net/textproto"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

// A Mail is a message that a [MailServer] has accepted.
type Mail struct{ To, Subject, Body string }

// The password that a [MailServer] accepts, and an address that it rejects.
const (
	MailPassword = "m41l-s3cr3t"
	FormerMember = "left@example.com"
)

// A MailServer speaks the minimal SMTP of RFC 5321, section 4.5.1, without TLS. It rejects a greeting without a domain, as Postfix's
// reject_non_fqdn_helo_hostname does, and a mail without a Message-ID, as Gmail does. Like Microsoft 365, it offers LOGIN but not PLAIN
// (github.com/binwiederhier/ntfy/issues/1020).
type MailServer struct {
	// URL is the server's Shoutrrr URL. It ends with a query.
	URL string

	mu      sync.Mutex
	failing bool
	mails   []Mail
}

// NewMailServer starts a mail server on an IP address of this machine, until the test ends.
func NewMailServer(t *testing.T, ip string) *MailServer {
	t.Helper()
	l := listen(t, ip)
	t.Cleanup(func() { _ = l.Close() })
	s := &MailServer{URL: "smtp://" + l.Addr().String() + "/?from=steading@example.com&to=team@example.com"}
	go func() {
		for {
			connection, err := l.Accept()
			if err != nil {
				return
			}
			go s.serve(connection)
		}
	}()
	return s
}

func (s *MailServer) serve(connection net.Conn) {
	c := textproto.NewConn(connection)
	defer c.Close() //nolint:errcheck // The client has its result.
	var recipient string
	for reply := "220 ready"; c.PrintfLine("%s", reply) == nil; {
		line, err := c.ReadLine()
		if err != nil {
			return
		}
		verb, argument, _ := strings.Cut(line, " ")
		reply = "250 OK"
		switch strings.ToUpper(verb) {
		case "EHLO", "HELO":
			reply = "250-mail.example.com\r\n250 AUTH LOGIN XOAUTH2"
			if !strings.Contains(argument, ".") {
				reply = "504 need fully-qualified hostname"
			}
		case "AUTH":
			reply = login(c, argument)
		case "MAIL", "RCPT":
			switch address := path.FindStringSubmatch(argument); {
			case address == nil:
				reply = "501 bad address syntax"
			case address[1] == FormerMember:
				reply = "550 no such user"
			default:
				recipient = address[1]
			}
		case "DATA":
			_ = c.PrintfLine("354 send the message")
			reply = s.accept(recipient, c.DotReader())
		case "QUIT":
			return // Some servers close the connection without a reply.
		default:
			reply = "502 not implemented"
		}
	}
}

var path = regexp.MustCompile(`^(?:FROM|TO):<([^<> ]+@[^<> ]+)>`)

// login asks for the user and the password, and returns the server's reply.
func login(c *textproto.Conn, mechanism string) string {
	if mechanism != "LOGIN" {
		return "504 unrecognized authentication type"
	}
	var answer string
	for _, prompt := range []string{"Username:", "Password:"} {
		_ = c.PrintfLine("334 %s", base64.StdEncoding.EncodeToString([]byte(prompt)))
		answer, _ = c.ReadLine()
	}
	if answer != base64.StdEncoding.EncodeToString([]byte(MailPassword)) {
		return "535 authentication unsuccessful"
	}
	return "235 authentication successful"
}

// accept records a mail, and returns the server's reply.
func (s *MailServer) accept(recipient string, data io.Reader) string {
	m, err := mail.ReadMessage(data)
	if err != nil {
		return "554 the message is malformed"
	}
	body, _ := io.ReadAll(m.Body)
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.failing:
		return "451 cannot accept mail from " + m.Header.Get("From")
	case m.Header.Get("Message-ID") == "":
		return "550 the message has no valid Message-ID"
	}
	s.mails = append(s.mails, Mail{To: recipient, Subject: m.Header.Get("Subject"), Body: strings.TrimSpace(string(body))})
	return "250 OK"
}

// Fail sets whether the server rejects every mail with a temporary error.
func (s *MailServer) Fail(failing bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.failing = failing
}

// Mails returns the accepted mails, oldest first.
func (s *MailServer) Mails() []Mail {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.mails)
}
