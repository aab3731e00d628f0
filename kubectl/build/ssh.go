package build

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"strings"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/agent"
)

// Messages of the SSH agent protocol.
const agentFailure, agentList, agentSign = 5, 11, 13

// An sshAgent answers one request. Both have their length in front.
type sshAgent func(request []byte) ([]byte, error)

// sshAgents are those of one build, by their IDs. They sign here, so no key reaches the builder.
type sshAgents map[string]sshAgent

// answer lets a step list the keys and sign with them, and change nothing.
func (all sshAgents) answer(id string, packet []byte) []byte {
	if all[id] == nil || len(packet) == 0 || packet[0] != agentList && packet[0] != agentSign {
		return []byte{agentFailure}
	}
	answer, err := all[id](append(binary.BigEndian.AppendUint32(nil, uint32(len(packet))), packet...)) //nolint:gosec // It came as one message.
	if err != nil || len(answer) < 4 {
		return []byte{agentFailure}
	}
	return answer[4:]
}

// sshAgentOf takes what docker does: an agent's socket, key files separated by commas, or nothing for the agent that runs.
func sshAgentOf(paths string) (sshAgent, error) {
	paths = cmp.Or(paths, os.Getenv("SSH_AUTH_SOCK"))
	if paths == "" {
		return nil, errors.New("SSH_AUTH_SOCK is not set: start ssh-agent, or name a key file as in default=~/.ssh/id_ed25519")
	}
	if info, err := os.Stat(paths); err == nil && info.Mode().Type() == fs.ModeSocket { //nolint:gosec // The caller names their own agent or key.
		return func(request []byte) ([]byte, error) { return askSocket(paths, request) }, nil
	}
	keys := agent.NewKeyring()
	for path := range strings.SplitSeq(paths, ",") {
		raw, err := os.ReadFile(path) //nolint:gosec // The caller's own key.
		if err != nil {
			return nil, err
		}
		key, err := ssh.ParseRawPrivateKey(raw)
		if err == nil {
			err = keys.Add(agent.AddedKey{PrivateKey: key})
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w: add the key to ssh-agent, and leave its path out", path, err)
		}
	}
	return func(request []byte) ([]byte, error) {
		answer := &bytes.Buffer{}
		_ = agent.ServeAgent(keys, struct { // It ends with the input.
			io.Reader
			io.Writer
		}{bytes.NewReader(request), answer})
		return answer.Bytes(), nil
	}, nil
}

func askSocket(socket string, request []byte) ([]byte, error) {
	conn, err := net.Dial("unix", socket) //nolint:gosec,noctx // The caller's own agent, which answers at once.
	if err != nil {
		return nil, err
	}
	defer conn.Close() //nolint:errcheck // The answer was read.
	if _, err := conn.Write(request); err != nil {
		return nil, err
	}
	answer := &bytes.Buffer{}
	if _, err := io.CopyN(answer, conn, 4); err != nil {
		return nil, err
	}
	_, err = io.CopyN(answer, conn, int64(binary.BigEndian.Uint32(answer.Bytes())))
	return answer.Bytes(), err
}
