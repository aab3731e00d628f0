package containercmd

import (
	"io"
	"os"
	"path/filepath"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const (
	// quietAfterStop is the idle time after which a connection counts as new instead of as a reconnection.
	quietAfterStop = 15 * time.Minute
	// heartbeatWindow is two agent heartbeat intervals. A connection that was active within this time before a stop was closed by that stop.
	heartbeatWindow = 30 * time.Second
)

// A contact is a file whose modification time records when this computer last had or attempted a connection to an environment. It
// distinguishes an editor's automatic reconnection, which would otherwise undo every stop, from a returning user. Without the file, every
// connection counts as a returning user.
type contact string

func contactWith(e *steading.Environment) contact {
	cache, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return contact(filepath.Join(cache, "steading", "ssh", filepath.Base(string(e.UID))))
}

func (c contact) note(now time.Time) {
	if c != "" && os.Chtimes(string(c), now, now) != nil {
		_ = os.MkdirAll(filepath.Dir(string(c)), 0o700)
		_ = os.WriteFile(string(c), nil, 0o600)
		_ = os.Chtimes(string(c), now, now)
	}
}

// reconnects reports whether a connection lasted until the stop, and attempts have followed without a pause since.
func (c contact) reconnects(stopped, now time.Time) bool {
	info, err := os.Stat(string(c))
	return err == nil && info.ModTime().After(stopped.Add(-heartbeatWindow)) && now.Sub(info.ModTime()) < quietAfterStop
}

// An activityWriter updates the time of the last contact while output arrives.
type activityWriter struct {
	to      io.Writer
	contact contact
	noted   time.Time
}

func (w *activityWriter) Write(p []byte) (int, error) {
	if now := time.Now(); now.Sub(w.noted) > heartbeatWindow/6 {
		w.noted = now
		w.contact.note(now)
	}
	return w.to.Write(p)
}
