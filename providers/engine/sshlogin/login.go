// Package sshlogin logs in to machines over SSH, with a private key and pinned host keys.
package sshlogin

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/providers/engine"
)

const loginTimeout = time.Minute

var (
	// ErrPrivateKey means that the private key is missing or unusable.
	ErrPrivateKey = errors.New("ssh-privatekey must be a private key without a passphrase")
	// ErrRejected means that the machine does not accept the private key.
	ErrRejected = errors.New("the node rejected the SSH login")
)

// Options specify how to log in to a machine.
type Options struct {
	// Endpoint has the host, and optionally the user and the port.
	Endpoint *url.URL
	// User is the SSH user, unless the endpoint names one. The default is root.
	User string
	// PrivateKey of that user, without a passphrase.
	PrivateKey []byte
	// HostKeys are the host keys that the machine may present, each as "type base64". If there are none, every login fails with
	// [engine.ErrHostKey].
	HostKeys []string
	// Dial opens the TCP connection.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
}

// A Login opens SSH connections to one machine.
type Login struct {
	address string
	config  *ssh.ClientConfig
	dial    func(ctx context.Context, network, address string) (net.Conn, error)
}

// New parses the keys, and returns a Login. It does not connect.
func New(o Options) (*Login, error) {
	signer, err := ssh.ParsePrivateKey(o.PrivateKey)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrPrivateKey, err)
	}
	config := &ssh.ClientConfig{User: cmp.Or(o.Endpoint.User.Username(), o.User, "root"), Auth: []ssh.AuthMethod{ssh.PublicKeys(signer)}}
	if err := pin(config, o.HostKeys); err != nil {
		return nil, err
	}
	return &Login{address: net.JoinHostPort(o.Endpoint.Hostname(), cmp.Or(o.Endpoint.Port(), "22")), config: config, dial: o.Dial}, nil
}

// pin configures the client to accept only the given host keys.
func pin(config *ssh.ClientConfig, hostKeys []string) error {
	var pinned, algorithms []string
	for i, line := range hostKeys {
		key, _, _, _, err := ssh.ParseAuthorizedKey([]byte(line))
		if err != nil {
			return fmt.Errorf("%w: hostKeys[%d] is not a public key: copy a line of /etc/ssh/ssh_host_*_key.pub", engine.ErrHostKey, i)
		}
		pinned = append(pinned, keyText(key))
		if key.Type() == ssh.KeyAlgoRSA {
			algorithms = append(algorithms, ssh.KeyAlgoRSASHA512, ssh.KeyAlgoRSASHA256)
		} else {
			algorithms = append(algorithms, key.Type())
		}
	}
	// List the pinned key types first, because a host with several keys presents the first type that is requested (golang/go#29286). The
	// other types are added so that, if the host has no key of a pinned type, the error can show the key that it does have.
	config.HostKeyAlgorithms = slices.Concat(algorithms, []string{ssh.KeyAlgoED25519, ssh.KeyAlgoECDSA256, ssh.KeyAlgoRSASHA512})
	config.HostKeyCallback = func(_ string, _ net.Addr, key ssh.PublicKey) error {
		if slices.Contains(pinned, keyText(key)) {
			return nil
		}
		return fmt.Errorf("%w: the node presented %q, which is not in hostKeys: add it only if it matches a host key in the machine's /etc/ssh", engine.ErrHostKey, keyText(key))
	}
	return nil
}

func keyText(key ssh.PublicKey) string { return string(bytes.TrimSpace(ssh.MarshalAuthorizedKey(key))) }

// User returns the name of the SSH user.
func (l *Login) User() string { return l.config.User }

// Connect logs in. The connection closes when ctx is done, so the caller must cancel ctx, also after an error.
func (l *Login) Connect(ctx context.Context) (*ssh.Client, error) {
	dialing, cancel := context.WithTimeout(ctx, loginTimeout)
	defer cancel()
	tcp, err := l.dial(dialing, "tcp", l.address)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = tcp.Close() })
	_ = tcp.SetDeadline(time.Now().Add(loginTimeout))
	c, channels, requests, err := ssh.NewClientConn(tcp, l.address, l.config)
	if err != nil && strings.Contains(err.Error(), "unable to authenticate") { // x/crypto/ssh has no error type for this.
		return nil, fmt.Errorf("%w: add the public key to the authorized_keys of user %s", ErrRejected, l.User())
	}
	if err != nil {
		return nil, err
	}
	return ssh.NewClient(c, channels, requests), tcp.SetDeadline(time.Time{})
}
