package route

import (
	"slices"
	"strings"
)

// originLength is how many characters of each ID are listed. IDs are shortened because a ConfigMap holds only 1 MiB. They are random, so a
// prefix identifies them.
const originLength = 12

// Origins is the set of sessions and Accounts whose credentials are valid. provider-runtime writes it to one ConfigMap on each cluster that
// has a gate. Each platform that uses the gate has its own entry there.
type Origins map[string]struct{}

// EncodeOrigins returns a platform's entry of the ConfigMap. Equal sets have equal entries.
func EncodeOrigins(ids []string) string {
	short := make([]string, len(ids))
	for i, id := range ids {
		short[i] = shorten(id)
	}
	slices.Sort(short)
	return strings.Join(short, " ")
}

// DecodeOrigins returns the origins in all entries of the ConfigMap. The result is not nil.
func DecodeOrigins(entries map[string]string) Origins {
	origins := Origins{}
	for _, entry := range entries {
		for id := range strings.FieldsSeq(entry) {
			origins[id] = struct{}{}
		}
	}
	return origins
}

// Has reports whether the set contains an ID.
func (o Origins) Has(id string) bool {
	_, found := o[shorten(id)]
	return found
}

func shorten(id string) string { return id[:min(len(id), originLength)] }
