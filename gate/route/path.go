package route

import "strings"

// A Path specifies how the requests below a prefix of a host are served.
type Path struct {
	// Prefix is / or whole segments, without a final slash.
	Prefix string `json:"prefix"`
	Access Access `json:"access"`
	// Wake is true if a request may start the environment.
	Wake bool `json:"wake,omitempty"`
	// Backends have the same format as those of a [Host].
	Backends []string `json:"backends,omitempty"`
}

// Match returns the settings for a request to a host, and false if the route does not have the host. The path is escaped, as the app will
// receive it.
//
// The longest matching prefix selects the backends. It selects the access only if the path is [Canonical]; otherwise the access of /
// applies.
func (r *Route) Match(host, path string) (Path, bool) {
	for _, h := range r.Hosts {
		if h.Name == host {
			return h.match(Path{Prefix: "/", Access: r.Access, Wake: true, Backends: h.Backends}, path), true
		}
	}
	return Path{}, false
}

func (h Host) match(root Path, path string) Path {
	for _, p := range h.Paths {
		if p.Prefix == "/" {
			root = p
		}
	}
	best := root
	for _, p := range h.Paths {
		if len(p.Prefix) > len(best.Prefix) && Covers(p.Prefix, path) {
			best = p
		}
	}
	if best.Access != root.Access && !Canonical(path) {
		best.Access = root.Access
		best.Wake = root.Wake
	}
	return best
}

// Covers reports whether a path equals a prefix or is below it, comparing whole segments.
func Covers(prefix, path string) bool {
	rest, found := strings.CutPrefix(path, strings.TrimSuffix(prefix, "/"))
	return found && (rest == "" || rest[0] == '/')
}

// plain contains the characters that have no special meaning in a path segment for any server or framework.
const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~@:,=+"

// Canonical reports whether all servers interpret an escaped path literally. Servers differ in how they resolve dots, escapes, doubled
// slashes, backslashes and parameters, so a path with any of them is not canonical. A trailing slash is allowed.
func Canonical(path string) bool {
	rest, absolute := strings.CutPrefix(path, "/")
	if !absolute || rest == "" {
		return absolute
	}
	for segment := range strings.SplitSeq(strings.TrimSuffix(rest, "/"), "/") {
		// Reject a segment that consists only of dots and plus signs before its first colon. Some servers read + as a space, and drop
		// trailing spaces and everything after a colon from a name.
		name, _, _ := strings.Cut(segment, ":")
		if strings.Trim(name, ".+") == "" || strings.Trim(segment, plain) != "" {
			return false
		}
	}
	return true
}
