package session

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"unicode"

	"github.com/moby/sys/atomicwriter"
)

// An Author is the caller's git identity. Either field may be empty.
type Author struct{ Name, Email string }

// Args returns the arguments to append to [AgentCommand] or [SSHCommand].
func (a Author) Args() (args []string) {
	if a.Name != "" {
		args = append(args, "user.name="+a.Name)
	}
	if a.Email != "" {
		args = append(args, "user.email="+a.Email)
	}
	return args
}

// ParseAuthor reverses [Author.Args]. It ignores other arguments, which a later plugin may send.
func ParseAuthor(args []string) (a Author) {
	for _, arg := range args {
		switch key, value, _ := strings.Cut(arg, "="); key {
		case "user.name":
			a.Name = value
		case "user.email":
			a.Email = value
		}
	}
	return a
}

// systemConfig is the variable that overrides the path of git's lowest-priority config file. It requires git 2.32 or later.
const systemConfig = "GIT_CONFIG_SYSTEM"

// SetAsDefault makes the author git's default identity for the commands that this process starts. Settings in the image, the home or a
// repository take precedence, and other users' sessions are unaffected.
func (a Author) SetAsDefault() (err error) {
	if a == (Author{}) {
		return nil
	}
	config := a.config(os.Getenv(systemConfig))
	for _, dir := range []string{os.TempDir(), "/dev/shm"} {
		name := filepath.Join(dir, fmt.Sprintf(".steading-gitconfig-%d-%.8x", os.Getuid(), sha256.Sum256([]byte(config))))
		err = writeAtomically(name, config)
		if err == nil {
			return os.Setenv(systemConfig, name)
		}
	}
	return err
}

// config returns a git config that sets the author and includes the system config that it replaces. Git ignores a missing include.
func (a Author) config(replaced string) string {
	var text strings.Builder
	set := func(section, key, value string) {
		value = strings.Join(strings.FieldsFunc(value, unicode.IsControl), " ")
		if value != "" {
			fmt.Fprintf(&text, "[%s]\n\t%s = \"%s\"\n", section, key, strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(value))
		}
	}
	set("user", "name", a.Name)
	set("user", "email", a.Email)
	originals := []string{replaced}
	if replaced == "" {
		originals = []string{"/etc/gitconfig", "/usr/local/etc/gitconfig"}
	}
	for _, original := range originals {
		set("include", "path", original)
	}
	return text.String()
}

// writeAtomically writes a file atomically, so that git in another session never reads a partial file.
func writeAtomically(name, content string) error {
	// Make the file readable by all users. Git fails on a config file that it cannot read, which would happen after su.
	return atomicwriter.WriteFile(name, []byte(content), 0o644)
}
