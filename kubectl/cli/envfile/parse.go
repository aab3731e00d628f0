package envfile

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/compose-spec/compose-go/v2/dotenv"

	"github.com/steading-dev/steading/internal/textfile"
)

const (
	// maxFile is the size of the largest env file, and maxExpansion is how many bytes its references to variables may insert in total.
	maxFile, maxExpansion = 1 << 20, 4 << 20
	// maxVariable is the longest NAME=VALUE that Linux passes to a process: MAX_ARG_STRLEN, less the terminating zero.
	maxVariable = 128<<10 - 1
)

// A Lookup returns the value of a variable that is defined outside a file, and whether it is set.
type Lookup = func(name string) (string, bool)

// Parse adds the variables of a file in the format of docker compose to variables. The file's references resolve to lookup, and otherwise
// to variables. Parse is a [dotenv.Parser].
func Parse(r io.Reader, filename string, variables map[string]string, lookup Lookup) error {
	text, err := decode(r, filename)
	if err != nil {
		return err
	}
	left := maxExpansion
	bounded := func(name string) (string, bool) {
		value, isSet := lookup(name)
		if isSet {
			left -= len(value)
		} else {
			left -= len(variables[name])
		}
		if left < 0 { // Stop the growth. The parser has no way to return an error from here.
			return "", true
		}
		return value, isSet
	}
	switch err := dotenv.ParseWithFormat(bytes.NewReader(text), filename, variables, bounded, dotenv.DotEnv); {
	case left < 0:
		return fmt.Errorf("the references to variables in %s expand to more than %d MiB: remove some", filename, maxExpansion>>20)
	case err != nil:
		return textfile.Explain(err, text)
	default:
		return nil
	}
}

// ParseRaw is like [Parse], for the format of docker run --env-file: a value is the rest of its line, without quoting or interpolation. A
// name alone takes its value from lookup, and is an error if lookup is nil. Errors name only the line number, since a line may be a secret.
func ParseRaw(r io.Reader, filename string, variables map[string]string, lookup Lookup) error {
	text, err := decode(r, filename)
	if err != nil {
		return err
	}
	for i, line := range strings.Split(string(text), "\n") {
		line = strings.TrimLeftFunc(strings.TrimSuffix(line, "\r"), unicode.IsSpace)
		if line == "" || line[0] == '#' {
			continue
		}
		name, value, isSet := strings.Cut(line, "=")
		if name == "" || strings.ContainsFunc(name, unicode.IsSpace) || !utf8.ValidString(line) || !isSet && lookup == nil {
			return fmt.Errorf("line %d of %s is not NAME=VALUE in UTF-8, without \"export\"", i+1, filename)
		}
		if !isSet {
			value, isSet = lookup(name)
		}
		if isSet {
			variables[name] = value
		}
	}
	return nil
}

func decode(r io.Reader, filename string) ([]byte, error) {
	text, err := io.ReadAll(io.LimitReader(r, maxFile+1))
	if len(text) > maxFile {
		return nil, fmt.Errorf("%s is larger than %d MiB: put large values into files, and mount those", filename, maxFile>>20)
	}
	if err == nil {
		text, err = textfile.Decode(text)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read %s: %w", filename, err)
	}
	return text, nil
}

// Load returns the variables of files, of which a later one overrides an earlier one. parse is [Parse] or [ParseRaw].
func Load(parse dotenv.Parser, lookup Lookup, files ...string) (map[string]string, error) {
	variables := map[string]string{}
	for _, name := range files {
		f, err := os.Open(name) //nolint:gosec // The user's own file.
		if err != nil {
			return nil, fmt.Errorf("cannot read the env file: %w", err)
		}
		err = parse(f, name, variables, lookup)
		_ = f.Close() // The file was only read.
		if err != nil {
			return nil, err
		}
	}
	return variables, nil
}

// CheckVariable returns an error for a variable with which no process could start.
func CheckVariable(name, value string) error {
	if !utf8.ValidString(value) {
		return fmt.Errorf("the value of %s is not valid UTF-8: save its file as UTF-8, or pass the value as a file", name)
	}
	if size := len(name) + len("=") + len(value); size > maxVariable {
		return fmt.Errorf("the variable %s has %d bytes with its name, but Linux allows at most %d: pass the value as a file", name, size, maxVariable)
	}
	return nil
}
