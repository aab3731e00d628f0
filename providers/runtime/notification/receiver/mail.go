package receiver

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"mime"
	"net"
	"net/mail"
	"net/smtp"
	"net/textproto"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	options "github.com/nicholas-fedor/shoutrrr/pkg/services/email/smtp"
)

// A mailer sends mail with the options of a Shoutrrr URL. Shoutrrr's own client sets no Message-ID and no deadline, does not choose the
// authentication that the server offers, and reports an accepted mail as failed if the server then closes the connection.
type mailer struct {
	*options.Config

	from *mail.Address
	to   []*mail.Address
}

func sendMail(ctx context.Context, to *url.URL, message string) error {
	m, failure := newMailer(to)
	if failure == nil {
		failure = m.send(ctx, message)
	}
	if failure != nil {
		return failure
	}
	return nil
}

func newMailer(u *url.URL) (*mailer, *DeliveryError) {
	m := &mailer{Config: &options.Config{Port: options.DefaultSMTPPort, Auth: options.AuthUnknown, UseStartTLS: true, Encryption: options.EncAuto}}
	if m.SetURL(u) != nil {
		return nil, &DeliveryError{cause: invalidOptions}
	}
	for _, text := range append([]string{m.FromAddress}, m.ToAddresses...) {
		address, err := parseAddress(text)
		if err != nil {
			return nil, &DeliveryError{cause: "the option from or to of the URL is not a mail address"}
		}
		m.to = append(m.to, address)
	}
	m.from, m.to = m.to[0], m.to[1:]
	m.from.Name = cmp.Or(m.FromName, m.from.Name)
	return m, nil
}

// parseAddress parses an address with an optional name. A plus sign in a URL's query is decoded as a space, which no address contains.
func parseAddress(text string) (*mail.Address, error) {
	start := strings.LastIndex(text, "<") + 1
	return mail.ParseAddress(text[:start] + strings.ReplaceAll(strings.TrimSpace(text[start:]), " ", "+"))
}

func (m *mailer) send(ctx context.Context, message string) *DeliveryError {
	connection, err := (&net.Dialer{}).DialContext(ctx, "tcp", net.JoinHostPort(m.Host, strconv.Itoa(int(m.Port))))
	if err != nil {
		return describe(err, connectionLost)
	}
	defer connection.Close() //nolint:errcheck // The result is known.
	defer context.AfterFunc(ctx, func() { _ = connection.SetDeadline(time.Unix(1, 0)) })()
	client, failure := m.open(connection)
	if failure != nil {
		return failure
	}
	if err := m.sendEnvelope(client); err != nil {
		return describe(err, connectionLost)
	}
	data, err := client.Data()
	if err != nil {
		return describe(err, connectionLost)
	}
	_, _ = data.Write(m.compose(message)) // Close returns the error.
	if err := data.Close(); err != nil {
		return &DeliveryError{cause: causeOf(err, connectionLost), MayHaveArrived: !errors.As(err, new(*textproto.Error))}
	}
	_ = client.Quit() // The server has accepted the mail.
	return nil
}

// open greets the server, starts TLS and authenticates.
func (m *mailer) open(connection net.Conn) (*smtp.Client, *DeliveryError) {
	config := &tls.Config{ServerName: m.Host, MinVersion: tls.VersionTLS12}
	encrypted := m.Encryption == options.EncImplicitTLS || m.Encryption == options.EncAuto && m.Port == options.ImplicitTLSPort
	if encrypted {
		connection = tls.Client(connection, config)
	}
	client, err := smtp.NewClient(connection, m.Host)
	if err == nil {
		err = client.Hello(m.clientHost())
	}
	if err != nil {
		return nil, describe(err, connectionLost)
	}
	if offered, _ := client.Extension("STARTTLS"); offered && m.UseStartTLS && !encrypted {
		if err := client.StartTLS(config); err != nil {
			return nil, describe(err, connectionLost)
		}
		encrypted = true
	}
	// PLAIN and LOGIN refuse an unencrypted connection by themselves, but XOAUTH2 does not.
	if !encrypted && (m.RequireStartTLS || m.Auth == options.AuthOAuth2) {
		return nil, &DeliveryError{cause: "the mail server does not offer TLS"}
	}
	if auth := m.auth(client); auth != nil {
		if err := client.Auth(auth); err != nil {
			return nil, describe(err, "the sign-in failed; a password is sent only over TLS")
		}
	}
	return client, nil
}

// domain returns the domain of the sender's address.
func (m *mailer) domain() string { return m.from.Address[strings.LastIndex(m.from.Address, "@")+1:] }

// clientHost returns the name for the greeting. Servers reject names that are not fully qualified, such as localhost or a pod's hostname.
func (m *mailer) clientHost() string {
	if m.ClientHost == "" || m.ClientHost == "auto" {
		return m.domain()
	}
	return m.ClientHost
}

// auth returns the authentication that the URL requests, or else one that the server offers. It returns nil if the URL has no user.
func (m *mailer) auth(client *smtp.Client) smtp.Auth {
	_, offered := client.Extension("AUTH")
	offersPlain := slices.Contains(strings.Fields(offered), "PLAIN")
	switch {
	case m.Auth == options.AuthNone, m.Auth == options.AuthUnknown && m.Username == "":
		return nil
	case m.Auth == options.AuthCRAMMD5:
		return smtp.CRAMMD5Auth(m.Username, m.Password)
	case m.Auth == options.AuthOAuth2:
		return options.OAuth2Auth(m.Username, m.Password)
	case m.Auth == options.AuthLogin, m.Auth == options.AuthUnknown && !offersPlain: // Microsoft 365 does not offer PLAIN.
		return options.LoginAuth(m.Username, m.Password, m.Host)
	default:
		return smtp.PlainAuth("", m.Username, m.Password, m.Host)
	}
}

func (m *mailer) sendEnvelope(client *smtp.Client) error {
	if err := client.Mail(m.from.Address); err != nil {
		return err
	}
	for _, to := range m.to {
		if err := client.Rcpt(to.Address); err != nil {
			return err
		}
	}
	return nil
}

// compose returns the mail. Its subject is the message's first line, unless the URL sets a subject.
func (m *mailer) compose(message string) []byte {
	headline, _, _ := strings.Cut(message, "\n")
	var to []string
	for _, address := range m.to {
		to = append(to, address.String())
	}
	return fmt.Appendf(nil, "From: %s\nTo: %s\nSubject: %s\nDate: %s\nMessage-ID: <%s@%s>\nAuto-Submitted: auto-generated\n"+
		"MIME-Version: 1.0\nContent-Type: text/plain; charset=utf-8\n\n%s\n",
		m.from, strings.Join(to, ", "), mime.QEncoding.Encode("utf-8", cmp.Or(m.Subject, headline)), time.Now().Format(time.RFC1123Z),
		rand.Text(), m.domain(), message)
}
