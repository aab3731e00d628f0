package clone

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"time"

	"golang.org/x/crypto/ssh"
)

// SSH acts as git's ssh command, and returns the exit code. Unlike OpenSSH, it is available in every image, needs no entry in /etc/passwd,
// and accepts a key file that other users can read.
func SSH(ctx context.Context, args []string) int { return mounted.ssh(ctx, args) }

func (s secret) ssh(ctx context.Context, args []string) int {
	server, command, err := parseSSH(args)
	switch {
	case err != nil:
	case s.isFor(server):
		err = s.runOn(ctx, server, command)
	default:
		err = imagesSSH(ctx, server, command)
	}
	if remote, ok := errors.AsType[*ssh.ExitError](err); ok {
		return remote.ExitStatus()
	}
	if local, ok := errors.AsType[*exec.ExitError](err); ok {
		return local.ExitCode()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, messagePrefix+explain(err).Error())
		return 255
	}
	return 0
}

// parseSSH parses the arguments that git and git-lfs pass to OpenSSH. All options except the port are ignored.
func parseSSH(args []string) (server repoURL, command string, err error) {
	port := "22"
	for len(args) > 2 && strings.HasPrefix(args[0], "-") {
		switch args[0] {
		case "-p":
			port, args = args[1], args[2:]
		case "-o":
			args = args[2:]
		default:
			args = args[1:]
		}
	}
	if len(args) >= 2 {
		server, err = parseRepoURL("ssh://" + args[0] + ":" + port)
		if err == nil {
			return server, strings.Join(args[1:], " "), nil
		}
	}
	return repoURL{}, "", advised("usage: agent ssh [-p PORT] [USER@]HOST COMMAND")
}

func (s secret) runOn(ctx context.Context, server repoURL, command string) error {
	config, err := s.sshConfig(server)
	if err != nil {
		return err
	}
	conn, err := (&net.Dialer{Timeout: connectTimeout}).DialContext(ctx, "tcp", server.hostPort())
	if err != nil {
		return err
	}
	defer conn.Close() //nolint:errcheck // Only the remote command's exit code matters.
	_ = conn.SetDeadline(time.Now().Add(connectTimeout))
	c, channels, requests, err := ssh.NewClientConn(conn, server.hostPort(), config)
	if err != nil {
		return err
	}
	_ = conn.SetDeadline(time.Time{})
	session, err := ssh.NewClient(c, channels, requests).NewSession()
	if err != nil {
		return err
	}
	if version := os.Getenv("GIT_PROTOCOL"); version != "" {
		_ = session.Setenv("GIT_PROTOCOL", version) // If the server rejects it, git uses protocol version 0.
	}
	input, err := session.StdinPipe()
	if err != nil {
		return err
	}
	session.Stdout, session.Stderr = os.Stdout, os.Stderr
	if err := session.Start(command); err != nil {
		return err
	}
	go func() {
		_, _ = io.Copy(input, os.Stdin)
		_ = input.Close()
	}()
	return session.Wait()
}

// imagesSSH runs the image's ssh, without the Secret, to reach a server other than the repository's.
func imagesSSH(ctx context.Context, server repoURL, command string) error {
	program, err := exec.LookPath("ssh")
	if err != nil {
		return advised("the Secret's key is not for %s, and the image has no ssh; use an https URL for that host", server.host)
	}
	args := []string{"--", strings.TrimPrefix(server.user+"@"+server.host, "@"), command}
	if server.port != "" {
		args = append([]string{"-p", server.port}, args...)
	}
	cmd := exec.CommandContext(ctx, program, args...) //nolint:gosec // The host follows "--", so it cannot be read as an option.
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	return cmd.Run()
}
