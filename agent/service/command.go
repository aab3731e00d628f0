//go:build linux

package service

import (
	"errors"
	"fmt"
	"os"
	"os/user"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/message"
)

// As execs the command as a user of the image. who is NAME or NAME:GROUP, and either part may be numeric. Kubernetes itself supports only
// numeric IDs.
func As(who string, command []string) error {
	name, group, _ := strings.Cut(who, ":")
	u, err := account(name)
	groups := []string{u.Gid}
	if err == nil && group == "" {
		groups, _ = u.GroupIds() // Ignore the error: an image may have no /etc/group.
	} else if err == nil {
		u.Gid, err = groupID(group)
		groups = []string{u.Gid}
	}
	if err != nil {
		return fmt.Errorf("the image %s %s: correct the container's user, or use numeric IDs", message.UnknownUser, who)
	}
	if uid := os.Getuid(); uid != 0 && uid == number(u.Uid) && (group == "" || os.Getgid() == number(u.Gid)) { // Only root may set groups.
		return Become(command)
	}
	var numbers []int
	for _, g := range groups {
		numbers = append(numbers, number(g))
	}
	if own, _ := os.Getgroups(); slices.Contains(own, imagevolumes.RuntimeGroup) { // Keep this group: it grants access to the volumes.
		numbers = append(numbers, imagevolumes.RuntimeGroup)
	}
	chownStreams(number(u.Uid), os.Stdin, os.Stdout, os.Stderr)
	if err := errors.Join(syscall.Setgroups(numbers), syscall.Setgid(number(u.Gid)), syscall.Setuid(number(u.Uid))); err != nil {
		return fmt.Errorf("%s %s: %w", message.CannotBecomeUser, who, err)
	}
	// Replace a HOME that the container runtime set for root. Keep a value that the image or the Environment sets.
	if home := os.Getenv("HOME"); u.HomeDir != "" && (home == "/root" || home == "/" || home == "") {
		_ = os.Setenv("HOME", u.HomeDir)
	}
	return Become(command)
}

// chownStreams changes the owner of the standard streams so that the user can open /dev/stderr and similar paths, as runc does for a numeric
// user. The PHP and nginx images log to that path.
func chownStreams(uid int, streams ...*os.File) {
	null, _ := os.Stat(os.DevNull) // On error, no stream matches /dev/null.
	for _, f := range streams {
		if info, err := f.Stat(); err == nil && !info.Mode().IsRegular() && !os.SameFile(info, null) {
			_ = f.Chown(uid, -1) // On error, the user can still write to the open stream.
		}
	}
}

// HandOver makes a user the owner of the home on a volume, if another user owns it, and then calls [As].
func HandOver(volume, who string, command []string) error {
	name, _, _ := strings.Cut(who, ":")
	if u, err := account(name); err == nil { // An unknown user is reported by As, below.
		if err := imagevolumes.HandOver(volume, number(u.Uid), number(u.Gid)); err != nil {
			fmt.Fprintln(os.Stderr, "cannot change the owner of the home:", err)
		}
	}
	return As(who, command)
}

func account(name string) (user.User, error) {
	lookup := user.Lookup
	if number(name) >= 0 {
		lookup = user.LookupId
	}
	u, err := lookup(name)
	switch {
	case err == nil:
		return *u, nil
	case number(name) >= 0:
		return user.User{Uid: name, Gid: "0"}, nil
	default:
		return user.User{}, err
	}
}

func groupID(name string) (string, error) {
	if number(name) >= 0 {
		return name, nil
	}
	g, err := user.LookupGroup(name)
	if err != nil {
		return "", err
	}
	return g.Gid, nil
}

// number parses a numeric ID. For a name it returns -1, which the kernel rejects as an ID.
func number(id string) int {
	n, err := strconv.Atoi(id)
	if err != nil {
		return -1
	}
	return n
}

// Expand replaces $(NAME) in a readiness probe's command, for the variables listed in [ExpandVariable]. The kubelet does not have their
// values when it expands a probe's command.
func Expand(command []string) []string {
	return expand(command, strings.Split(os.Getenv(ExpandVariable), ","))
}

func expand(command, variables []string) []string {
	var pairs []string
	for _, name := range variables {
		if name != "" {
			pairs = append(pairs, "$("+name+")", os.Getenv(name))
		}
	}
	expanded, replacer := make([]string, len(command)), strings.NewReplacer(pairs...)
	for i, word := range command {
		expanded[i] = replacer.Replace(word)
	}
	return expanded
}
