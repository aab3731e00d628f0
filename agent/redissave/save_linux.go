package redissave

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/steading-dev/steading/agent/volumeusage"
	"github.com/steading-dev/steading/internal/diskspace"
)

// A Server holds what is needed to reach a server and to inspect its volume.
type Server struct {
	Address string
	// Dir is used if the server does not report its directory.
	Dir string
	// Passwords are tried in order if the server requires one.
	Passwords []string
	OnVolume  func(dir string) bool
	Measure   func(dir string) diskspace.Usage
}

// Local returns the server that listens on a port of this container.
func Local(port, dir string) Server {
	command, _ := os.ReadFile("/proc/1/cmdline") // On error, the variables may still have the password.
	return Server{
		Address: "localhost:" + port, Dir: dir, Passwords: passwords(strings.Split(string(command), "\x00"), os.Getenv), OnVolume: volumeusage.OnVolume,
		Measure: func(dir string) diskspace.Usage { return volumeusage.Measure([]string{dir})[dir] },
	}
}

// Save makes the server write its unsaved changes. It returns an error if the result is unknown, as for a server that is not running.
func (s Server) Save(ctx context.Context) (Result, error) {
	c, err := dial(ctx, s.Address)
	if err != nil {
		return Result{}, err
	}
	defer c.Close() //nolint:errcheck // Every reply has been read.
	for _, password := range s.Passwords {
		if _, err := c.call("AUTH", password); err == nil {
			break
		}
	}
	dir, _ := c.setting("dir")
	dir = cmp.Or(dir, s.Dir)
	if !s.OnVolume(dir) {
		return Result{}, nil
	}
	unsaved, err := c.save(ctx)
	usage := s.Measure(dir)
	if errors.As(err, new(replyError)) { // The server rejects the client or the command, so only the volume can be checked.
		unsaved, err = lacksRoom(dir, usage), nil
	}
	if !unsaved {
		return Result{}, err
	}
	return Result{Unsaved: true, Dir: dir, Volume: volumeusage.StateOf(usage)}, nil
}

// lacksRoom reports whether a volume rejects writes, or cannot hold a second snapshot. A server replaces its snapshot only after it has
// written the new one.
func lacksRoom(dir string, u diskspace.Usage) bool {
	snapshot, err := os.Stat(filepath.Join(dir, "dump.rdb"))
	return volumeusage.StateOf(u) != "" || err == nil && u.Bytes > 0 && snapshot.Size() > u.FreeBytes+u.ReservedBytes
}

// save reports whether the server has changes that it cannot write.
func (c *conn) save(ctx context.Context) (unsaved bool, _ error) {
	if points, known := c.setting("save"); known && points == "" {
		info, err := c.persistence()
		return info["aof_enabled"] == "1" && info["aof_last_write_status"] == "err", err
	}
	for {
		switch info, err := c.persistence(); {
		case err != nil:
			return false, err
		case info["aof_enabled"] == "1":
			return info["aof_last_write_status"] == "err", nil
		case info["loading"] == "1", info["rdb_changes_since_last_save"] == "0":
			return false, nil
		case info["rdb_bgsave_in_progress"] != "1":
			// A server replies to a failed save with ERR and no text. It refuses the command if a background save has begun meanwhile.
			_, err := c.call("SAVE")
			if reply, refused := errors.AsType[replyError](err); refused && reply == "ERR" {
				return true, nil
			} else if !strings.Contains(string(reply), "in progress") {
				return false, err
			}
		}
		select {
		case <-ctx.Done():
			return false, ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
	}
}
