//go:build linux

package imagevolumes

import (
	"fmt"
	"os"
	"os/user"
	"path"
	"strconv"
)

// An Account is a user's entry in the image's /etc/passwd. ssh and most editors read the home directory from there, not from HOME.
type Account struct {
	Name, Home string
}

// OwnAccount returns the caller's account, or the zero value if the image has none for its user.
func OwnAccount() Account {
	u, err := user.LookupId(strconv.Itoa(os.Getuid()))
	if err != nil || !path.IsAbs(u.HomeDir) {
		return Account{}
	}
	return Account{Name: u.Username, Home: path.Clean(u.HomeDir)}
}

// NotKept returns a warning about a directory in which users would save work that is lost on a stop, including the setting that would
// persist it. It returns "" if there is no such directory.
func (j Job) NotKept() string {
	const remedy = "is lost at each stop: to keep it%s, set spec.runtime.home.path: %s"
	switch a := j.Account; {
	case j.Home == "" && j.loses(a.Home):
		return fmt.Sprintf("data saved in %s, the home of user %s, "+remedy, a.Home, a.Name, "", a.Home)
	case j.Home == "" && j.loses(j.WorkingDir):
		return fmt.Sprintf("data saved in %s, the working directory, "+remedy, j.WorkingDir, "", j.WorkingDir)
	case a.Name != "root" && j.loses(a.Home):
		// Do not warn about /root: a server that starts as root saves nothing there, and spec.runtime.home.path already names the relevant
		// directory.
		return fmt.Sprintf("data saved in %s, the home of user %s, "+remedy, a.Home, a.Name, " instead of the data in "+j.Home, a.Home)
	default:
		return ""
	}
}

// loses reports whether dir is a directory of the image that is not on any volume.
func (j Job) loses(dir string) bool {
	if dir == "" || dir == "/" || within(dir, j.home()) || within(dir, j.Declared...) {
		return false
	}
	info, err := os.Stat(j.inImage(dir))
	return err == nil && info.IsDir()
}
