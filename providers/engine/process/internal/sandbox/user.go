package sandbox

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/steading-dev/steading/providers/engine"
)

// lookUpUser resolves user or user:group, given the content of /etc/passwd and /etc/group. A numeric ID does not need an entry there.
func lookUpUser(spec, passwd, group string) (_ *syscall.Credential, home string, err error) {
	uid, gid, _ := strings.Cut(spec, ":")
	uid = cmp.Or(uid, "0")
	c, groups := &syscall.Credential{}, entries(group, 4)
	if entry := find(groups, gid); entry != nil {
		gid = entry[2]
	}
	if entry := find(entries(passwd, 6), uid); entry != nil {
		uid, home = entry[2], entry[5]
		if gid == "" {
			gid, c.Groups = entry[3], memberships(groups, entry[0])
		}
	}
	var userOK, groupOK bool
	c.Uid, userOK = number(uid)
	c.Gid, groupOK = number(cmp.Or(gid, "0"))
	if !userOK || !groupOK {
		return nil, "", fmt.Errorf("%w: the image has no user or group %q: use a numeric ID", engine.ErrInvalid, spec)
	}
	c.Groups = append(c.Groups, c.Gid)
	return c, cmp.Or(home, "/"), nil
}

func entries(table string, fields int) (all [][]string) {
	for line := range strings.Lines(table) {
		if entry := strings.Split(strings.TrimSpace(line), ":"); len(entry) >= fields && entry[0] != "" {
			all = append(all, entry)
		}
	}
	return all
}

// find returns the entry with the given name or numeric ID. It never treats a number as a name, because an image could name its root user
// "1000".
func find(table [][]string, key string) []string {
	column := 0
	if key != "" && strings.Trim(key, "0123456789") == "" {
		column = 2
	}
	for _, entry := range table {
		if entry[column] == key {
			return entry
		}
	}
	return nil
}

func memberships(groups [][]string, user string) (ids []uint32) {
	for _, entry := range groups {
		if id, ok := number(entry[2]); ok && slices.Contains(strings.Split(entry[3], ","), user) {
			ids = append(ids, id)
		}
	}
	return ids
}

func number(s string) (uint32, bool) {
	n, err := strconv.ParseUint(s, 10, 31)
	return uint32(n), err == nil
}
