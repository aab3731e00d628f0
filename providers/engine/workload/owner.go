package workload

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// ownerOf resolves user or user:group by the image's /etc/passwd and /etc/group.
func ownerOf(spec string, read func(file string) (string, error)) (uid, gid int, _ error) {
	if spec == "" {
		return 0, 0, nil
	}
	user, group, _ := strings.Cut(spec, ":")
	uid, primary, err := lookUp(user, "/etc/passwd", read)
	if err != nil {
		return 0, 0, err
	}
	gid, _, err = lookUp(cmp.Or(group, primary, "0"), "/etc/group", read)
	return uid, gid, err
}

// lookUp returns the numeric ID for a name in file, and the field after the ID. A numeric name needs no entry.
func lookUp(name, file string, read func(string) (string, error)) (id int, next string, _ error) {
	table, err := read(file)
	if err != nil {
		return 0, "", err
	}
	number := name
	for line := range strings.Lines(table) {
		if f := strings.Split(strings.TrimSpace(line), ":"); len(f) >= 4 && (f[0] == name || f[2] == name) {
			number, next = f[2], f[3]
			break
		}
	}
	if id, err = strconv.Atoi(number); err != nil || id < 0 {
		return 0, "", fmt.Errorf(`the image's %s has no entry %q: set the field "user" to a numeric ID`, file, name)
	}
	return id, next, nil
}
