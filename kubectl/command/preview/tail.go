package preview

import (
	"cmp"
	"errors"
	"io"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

const (
	// The pull request comment shows at most maxLines lines of the output, and maxOutputLine characters of each line. That is enough for a
	// refusal with its remedy.
	maxLines      = 40
	maxOutputLine = 800
	// maxKept is the number of bytes at the end of the output that are retained for the pull request comment.
	maxKept = 64 << 10
	// minSecret is the minimum length of a value that is masked. Shorter values would also match unrelated text.
	minSecret = 4
)

// A tail forwards a job's output, and retains the end of it.
type tail struct {
	to io.Writer

	mu   sync.Mutex
	kept []byte
	// cut is true once the beginning of the output has been discarded.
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

// maskIfSecret registers a variable's value for masking in the pull request comment, if it looks like a secret. The CI system masks secrets
// only in its own log.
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

// cause returns the last lines of the output, followed by the failure's message. It masks the values registered with maskIfSecret, the values
// in secrets, and generated secrets.
func (t *tail) cause(failure error, secrets ...string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	text := string(t.kept)
	if t.cut { // Drop the first line, which may begin in the middle of a secret.
		_, text, _ = strings.Cut(text, "\n")
	}
	if !isSilent(failure) {
		text += failure.Error()
	}
	var parts []string
	for _, secret := range slices.Concat(t.secrets, secrets) {
		parts = append(parts, strings.Split(secret, "\n")...) // Mask line by line, since log lines are prefixed.
	}
	slices.SortFunc(parts, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	for _, part := range parts {
		if secret := strings.TrimSpace(part); len(secret) >= minSecret {
			text = strings.ReplaceAll(text, secret, "***")
		}
	}
	lines := strings.Split(strings.TrimSpace(generatedsecrets.Mask(text)), "\n")
	lines = lines[max(0, len(lines)-maxLines):]
	for i, line := range lines {
		if letters := []rune(line); len(letters) > maxOutputLine {
			lines[i] = string(letters[:maxOutputLine]) + "…"
		}
	}
	return strings.Join(lines, "\n")
}

// isSilent reports whether an error is only an exit code, whose cause has already been printed.
func isSilent(err error) bool { return errors.As(err, new(interface{ ExitStatus() int })) }
