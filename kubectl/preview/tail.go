package preview

import (
	"cmp"
	"errors"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/steading-dev/steading/kubectl/compose"
)

const (
	// A comment shows maxLines of the output, and maxLine characters of each.
	maxLines = 40
	maxLine  = 300
	// maxKept bytes of the output are searched for those lines.
	maxKept = 64 << 10
	// minSecret is the length of the shortest value that is masked. Shorter ones occur by chance.
	minSecret = 4
)

// progress matches the lines with which up waits. They repeat the cause that follows them.
var progress = regexp.MustCompile(`(?m)^ *(\d+[hms])+  .*\n`)

// A tail passes a job's output on, and keeps the end of it.
type tail struct {
	to io.Writer

	mu   sync.Mutex
	kept []byte
	// cut is true once the beginning is gone.
	cut     bool
	secrets []string
}

func newTail(to io.Writer) *tail {
	t := &tail{to: to}
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		t.maskIfSecret(name, value)
	}
	return t
}

// maskIfSecret keeps a variable's value out of the comment. CI masks its secrets only in its own log.
func (t *tail) maskIfSecret(name, value string) {
	if compose.LooksSecret(name, value) {
		t.secrets = append(t.secrets, value)
	}
}

func (t *tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.kept = append(t.kept, p...)
	if extra := len(t.kept) - maxKept; extra > 0 {
		t.kept = t.kept[extra:]
		t.cut = true
	}
	return t.to.Write(p)
}

// cause returns the last lines and the failure's message, without the secrets that it knows and those that it is given.
func (t *tail) cause(failure error, secrets ...string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	text := string(t.kept)
	if t.cut { // The first line may begin within a secret.
		_, text, _ = strings.Cut(text, "\n")
	}
	text = progress.ReplaceAllString(text, "")
	if !isSilent(failure) {
		text += failure.Error()
	}
	var parts []string
	for _, secret := range slices.Concat(t.secrets, secrets) {
		parts = append(parts, strings.Split(secret, "\n")...) // Each line of a log has a prefix.
	}
	slices.SortFunc(parts, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	for _, part := range parts {
		if secret := strings.TrimSpace(part); len(secret) >= minSecret {
			text = strings.ReplaceAll(text, secret, "***")
		}
	}
	lines := strings.Split(strings.TrimSpace(text), "\n")
	lines = lines[max(0, len(lines)-maxLines):]
	for i, line := range lines {
		if letters := []rune(line); len(letters) > maxLine {
			lines[i] = string(letters[:maxLine]) + "…"
		}
	}
	return strings.Join(lines, "\n")
}

// isSilent reports whether an error is only an exit code, since its cause has been printed.
func isSilent(err error) bool { return errors.As(err, new(interface{ ExitStatus() int })) }
