package process

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"

	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/providers/engine"
)

func newLogin(o Options) (*ssh.ClientConfig, error) {
	signer, err := ssh.ParsePrivateKey(o.PrivateKey)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrPrivateKey, err)
	}
	var pinned, algorithms []string
	for i, line := range o.HostKeys {
		key, _, _, _, err := ssh.ParseAuthorizedKey([]byte(line))
		if err != nil {
			return nil, fmt.Errorf("%w: hostKeys[%d] is not a public key: copy a line of /etc/ssh/ssh_host_*_key.pub", engine.ErrHostKey, i)
		}
		if pinned = append(pinned, keyText(key)); key.Type() == ssh.KeyAlgoRSA {
			algorithms = append(algorithms, ssh.KeyAlgoRSASHA512, ssh.KeyAlgoRSASHA256)
		} else {
			algorithms = append(algorithms, key.Type())
		}
	}
	return &ssh.ClientConfig{
		User: cmp.Or(o.Endpoint.User.Username(), o.User, "root"),
		Auth: []ssh.AuthMethod{ssh.PublicKeys(signer)},
		// List the pinned key types first, because a host with several keys presents the first type that is requested (golang/go#29286).
		// The other types are added so that, if the host has no key of a pinned type, the error can show the key that it does have.
		HostKeyAlgorithms: append(algorithms, ssh.KeyAlgoED25519, ssh.KeyAlgoECDSA256, ssh.KeyAlgoRSASHA512),
		HostKeyCallback: func(_ string, _ net.Addr, key ssh.PublicKey) error {
			if slices.Contains(pinned, keyText(key)) {
				return nil
			}
			return fmt.Errorf("%w: the node presented %q: add it to hostKeys only if it matches a host key in the machine's /etc/ssh", engine.ErrHostKey, keyText(key))
		},
	}, nil
}

func keyText(key ssh.PublicKey) string { return string(bytes.TrimSpace(ssh.MarshalAuthorizedKey(key))) }

// commandLine quotes arguments for the user's shell. Every remote command line is built by this function.
func commandLine(args []string) string {
	words := make([]string, len(args))
	for i, arg := range args {
		words[i] = "'" + strings.ReplaceAll(arg, "'", `'\''`) + "'"
	}
	return strings.Join(words, " ")
}

// run runs a command, and returns the last line of its output. Earlier lines may come from the login shell.
func run(client *ssh.Client, stdin io.Reader, args ...string) (string, error) {
	session, err := client.NewSession()
	if err != nil {
		return "", err
	}
	defer session.Close() //nolint:errcheck // The command has exited by then.
	var stdout, stderr lastLine
	session.Stdin, session.Stdout, session.Stderr = stdin, &stdout, &stderr
	if err := session.Run(commandLine(args)); err != nil {
		return "", fmt.Errorf("%w: %s", err, &stderr)
	}
	return stdout.String(), nil
}

// lastLine is a writer that retains the last 512 bytes of a node's output.
type lastLine struct {
	mu   sync.Mutex
	text []byte
}

func (l *lastLine) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.text = append(l.text, p...)
	l.text = l.text[max(0, len(l.text)-512):]
	return len(p), nil
}

func (l *lastLine) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	text := bytes.TrimSpace(l.text)
	return string(text[bytes.LastIndexByte(text, '\n')+1:])
}
