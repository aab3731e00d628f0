package clone

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/skeema/knownhosts"
	"golang.org/x/crypto/ssh"
)

const connectTimeout = 30 * time.Second

// sshConfig returns a configuration that authenticates with the Secret's key, and accepts only host keys that the Secret lists.
func (s secret) sshConfig(server repoURL) (*ssh.ClientConfig, error) {
	key, err := s.privateKey()
	if err != nil {
		return nil, err
	}
	scan := fmt.Sprintf("put the output of ssh-keyscan -p %s %s into known_hosts, after comparing the output with the keys that the host publishes",
		cmp.Or(server.port, "22"), server.host)
	if s.read(keyKnownHosts) == "" {
		return nil, advised("the Secret has no key known_hosts; %s", scan)
	}
	known, err := knownhosts.NewDB(s.file(keyKnownHosts))
	if err != nil { // Omit the error: it may quote a line of a file that was supplied by mistake.
		return nil, advised("known_hosts in the Secret has a line that is not a valid host key entry; %s", scan)
	}
	algorithms := known.HostKeyAlgorithms(server.hostPort())
	if len(algorithms) == 0 {
		return nil, advised("known_hosts in the Secret has no key for %s; %s", knownhosts.Normalize(server.hostPort()), scan)
	}
	return &ssh.ClientConfig{
		User: cmp.Or(server.user, s.read("username"), "git"), Auth: []ssh.AuthMethod{ssh.PublicKeys(key)},
		Timeout: connectTimeout, HostKeyAlgorithms: algorithms,
		HostKeyCallback: func(_ string, remote net.Addr, shown ssh.PublicKey) error {
			if known.HostKeyCallback()(server.hostPort(), remote, shown) != nil {
				return advised("%s presented the host key %s, which known_hosts in the Secret does not allow; if the host has changed its key, %s",
					server.host, ssh.FingerprintSHA256(shown), scan)
			}
			return nil
		},
	}, nil
}

func (s secret) privateKey() (ssh.Signer, error) {
	var text strings.Builder
	for line := range strings.Lines(s.read(keyPrivate)) {
		text.WriteString(strings.TrimSpace(line) + "\n")
	}
	raw := []byte(text.String())
	key, err := ssh.ParsePrivateKey(raw)
	_, _, _, _, notPublic := ssh.ParseAuthorizedKey(raw)
	locked := errors.As(err, new(*ssh.PassphraseMissingError))
	switch {
	case err == nil:
		return key, nil
	case len(raw) == 0:
		return nil, advised("the Secret has no key ssh-privatekey; put a private key there")
	case locked && s.read(keyPassphrase) == "":
		return nil, advised("ssh-privatekey in the Secret has a passphrase; add the passphrase to the Secret under the key 'passphrase'")
	case locked:
		if key, err = ssh.ParsePrivateKeyWithPassphrase(raw, []byte(s.read(keyPassphrase))); err != nil {
			return nil, advised("the passphrase in the Secret does not decrypt ssh-privatekey; correct the passphrase")
		}
		return key, nil
	case notPublic == nil || strings.Contains(text.String(), "PUBLIC KEY"):
		return nil, advised("ssh-privatekey in the Secret is a public key; replace it with the private key (the file without .pub)")
	case strings.HasPrefix(text.String(), "PuTTY"):
		return nil, advised("ssh-privatekey in the Secret is in PuTTY's format; export it as an OpenSSH key")
	default:
		return nil, advised("ssh-privatekey in the Secret is not a private key; store the whole key file, including its line breaks")
	}
}
