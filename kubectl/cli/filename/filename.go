// Package filename has the rules for storing the file names of a Linux container on the user's computer.
package filename

import (
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// Fold returns the same key for all names that some file system treats as one name. It ignores case, Unicode normalization, invisible
// characters, and trailing dots and spaces. Only a file system itself can report whether it distinguishes two names with the same key.
func Fold(name string) string {
	visible := strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Cf, r) {
			return -1
		}
		return unicode.ToUpper(r) // NTFS and exFAT compare names in upper case.
	}, norm.NFD.String(name))
	return norm.NFD.String(cases.Fold().String(strings.TrimRight(visible, ". ")))
}

// FoldPath applies [Fold] to each element of a path with forward slashes.
func FoldPath(name string) string {
	elements := strings.Split(name, "/")
	for i, element := range elements {
		if element != "." && element != ".." {
			elements[i] = Fold(element)
		}
	}
	return strings.Join(elements, "/")
}

// invalidOnWindows matches what the Windows API rejects, removes or interprets on every disk. A colon selects a stream of another file.
var invalidOnWindows = regexp.MustCompile(`(?i)[<>:"\\|?*\x00-\x1f]|[. ]$|^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[1-9¹²³])$`)

// Valid reports whether an operating system, as in runtime.GOOS, passes the name of a directory entry to the file system unchanged. The
// file system may still refuse the name.
func Valid(system, name string) bool {
	if name == "" || name == "." || name == ".." || strings.ContainsAny(name, "/\x00") {
		return false
	}
	return system != "windows" || !invalidOnWindows.MatchString(name)
}

// Sanitize returns a valid name that resembles name.
func Sanitize(system, name string) string {
	if system != "windows" {
		return name
	}
	return invalidOnWindows.ReplaceAllLiteralString(name, "_")
}
