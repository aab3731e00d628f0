package toolchain

import (
	"crypto/sha256"
	"crypto/sha512"
	_ "embed" // For pins.txt.
	"encoding/hex"
	"fmt"
	"hash"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
)

//go:embed pins.txt
var pinned string

// pins maps a file's URL to its checksum: SHA-256 or SHA-512, whichever the project publishes.
type pins map[string]string

// parsePins parses lines in the format of sha256sum, and skips comments.
func parsePins(text string) (pins, error) {
	all := pins{}
	for i, line := range strings.Split(text, "\n") {
		fields := strings.Fields(line)
		if len(fields) == 0 || strings.HasPrefix(fields[0], "#") {
			continue
		}
		sum, err := hex.DecodeString(fields[0])
		if err != nil || len(fields) != 2 || (len(sum) != sha256.Size && len(sum) != sha512.Size) {
			return nil, fmt.Errorf("cannot read line %d of pins.txt: it must be a SHA-256 or SHA-512 checksum and a URL", i+1)
		}
		all[fields[1]] = hex.EncodeToString(sum)
	}
	return all, nil
}

// String returns the content of pins.txt.
func (p pins) String() string {
	var text strings.Builder
	text.WriteString("# Checksums of prebuilt programs. A file without one is never fetched. `go run ./local/cmd/pin` writes this list.\n")
	for _, address := range slices.Sorted(maps.Keys(p)) {
		text.WriteString(p[address] + "  " + address + "\n")
	}
	return text.String()
}

// verify checks a file against the checksum that is pinned for address.
func (p pins) verify(address, file string) error {
	h := sha256.New()
	if len(p[address]) == hex.EncodedLen(sha512.Size) {
		h = sha512.New()
	}
	sum, err := checksum(h, file)
	if err != nil {
		return err
	}
	if sum != p[address] {
		return fmt.Errorf("%s has the wrong checksum: got %s, expected %s", address, sum, p[address])
	}
	return nil
}

func checksum(h hash.Hash, file string) (string, error) {
	f, err := os.Open(file) //nolint:gosec // A file of our cache.
	if err != nil {
		return "", err
	}
	defer f.Close() //nolint:errcheck // The file is only read.
	if _, err := io.Copy(h, f); err != nil {
		return "", err
	}
	return hex.EncodeToString(h.Sum(nil)), nil
}
