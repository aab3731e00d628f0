package suites

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// An input is something that a result depends on: a kind, a space and a name, such as "file go.mod".
type input string

// Kinds of inputs, by what is hashed.
const (
	kindFile     = "file"     // content and executable bit
	kindFolder   = "folder"   // the names in it
	kindVariable = "variable" // the value in the environment
	kindProgram  = "program"  // content of what PATH leads to
	kindSetting  = "setting"  // see readSettings
)

func inputOf(kind, name string) input { return input(kind + " " + name) }

// ignoredVariables differ between runs that are the same. The programs found by PATH count instead of it. CI only turns skips into
// failures, and a run with a skip is not recorded. GOFLAGS is judged with the other flags.
var ignoredVariables = []string{"PATH", "PWD", "TMPDIR", "GOTMPDIR", "CI", "GOFLAGS", CloneVariable}

// globalVariables are prefixes of variables that count for every suite, because they are read before Go logs it, or by children.
var globalVariables = []string{"STEADING_", "KUBE_", "HELM_", "GODEBUG=", "GOGC=", "GOMEMLIMIT=", "GOWORK=", "TZ="}

// readSettings returns what counts for every suite.
func readSettings(ctx context.Context, o Options) (map[string]string, error) {
	compiler, err := output(ctx, o.Root, o.Go, "env", "GOVERSION", "GOOS", "GOARCH", "GOAMD64", "GOARM64", "GOEXPERIMENT", "GOFIPS140", "CGO_ENABLED")
	if err != nil {
		return nil, err
	}
	kernel, err := output(ctx, o.Root, "uname", "-r")
	if err != nil {
		return nil, err
	}
	variables := slices.DeleteFunc(os.Environ(), func(v string) bool {
		return !slices.ContainsFunc(globalVariables, func(prefix string) bool { return strings.HasPrefix(v, prefix) })
	})
	slices.Sort(variables)
	return map[string]string{
		"Go": compiler, "kernel": kernel, "user": strconv.Itoa(os.Geteuid()), "environment": hash(variables...),
		"prebuilt tools": hash(prebuiltTools(o.Cache)...),
	}, nil
}

// prebuiltTools returns the folders of downloaded tools, whose names follow from their checksums. A platform prefers them to
// compiled ones. Those need not count: they follow from the version of Go and from files of the tree. Nor does Gitea, which
// has one source, and which a long suite installs in the middle of a run.
func prebuiltTools(cache string) (folders []string) {
	entries, _ := os.ReadDir(filepath.Join(cache, "tools")) // Without the folder there are none.
	for _, e := range entries {
		if e.IsDir() && !strings.Contains(e.Name(), "-build-") && !strings.HasPrefix(e.Name(), "gitea-") && path.Ext(e.Name()) != ".partial" {
			folders = append(folders, e.Name())
		}
	}
	return folders
}

// A state gives the present hash of each input of one suite.
type state struct {
	files    tree
	folders  map[string][]string
	settings map[string]string
	programs *sync.Map // hashes by name
}

// hashOf an input. A file or program that does not exist has the empty hash.
func (s state) hashOf(in input) string {
	switch kind, name, _ := strings.Cut(string(in), " "); kind {
	case kindFile:
		return s.files[name].hash
	case kindFolder:
		return hash(s.folders[name]...)
	case kindVariable:
		value, set := os.LookupEnv(name)
		return hash(value, strconv.FormatBool(set))
	case kindProgram:
		return s.hashOfProgram(name)
	default:
		return hash(s.settings[name])
	}
}

// inputsOfPath returns the inputs for a path of the tree that was used. The folder counts as well: a process may have looked there
// for a file that does not exist yet.
func (s state) inputsOfPath(name string) []input {
	if s.folders[name] != nil {
		return []input{inputOf(kindFolder, name)}
	}
	return []input{inputOf(kindFile, name), inputOf(kindFolder, path.Dir(name))}
}

// inputsOfLog returns what the log of a test process (-test.testlogfile) adds to the opened files: variables, programs, and paths
// that were only looked for. The process began in dir, below root.
func (s state) inputsOfLog(log, root, dir string) []input {
	var all []input
	searched := filepath.SplitList(os.Getenv("PATH"))
	for i := range searched {
		searched[i] = filepath.Clean(searched[i])
	}
	for line := range strings.SplitSeq(log, "\n") {
		switch verb, name, _ := strings.Cut(line, " "); verb {
		case "getenv":
			if !slices.Contains(ignoredVariables, name) {
				all = append(all, inputOf(kindVariable, name))
			}
		case "chdir":
			dir = name
		case "open", "stat":
			if !filepath.IsAbs(name) {
				name = filepath.Join(dir, name)
			}
			if within, ok := strings.CutPrefix(filepath.Clean(name), root+"/"); ok {
				all = append(all, s.inputsOfPath(within)...)
			} else if slices.Contains(searched, filepath.Dir(name)) {
				all = append(all, inputOf(kindProgram, filepath.Base(name)))
			}
		}
	}
	return all
}

// recordOf the inputs given and of those that every suite has.
func (s state) recordOf(inputs []input) record {
	for name := range s.settings {
		inputs = append(inputs, inputOf(kindSetting, name))
	}
	r := record{Inputs: map[input]string{}}
	for _, in := range inputs {
		if _, ok := r.Inputs[in]; !ok {
			r.Inputs[in] = s.hashOf(in)
		}
	}
	return r
}

// changes returns the inputs that are not what they were in a record, sorted.
func (s state) changes(r record) []string {
	var changed []string
	for in, was := range r.Inputs {
		if s.hashOf(in) != was {
			changed = append(changed, string(in))
		}
	}
	slices.Sort(changed)
	return changed
}

// hashOfProgram reads each program once a run: most records name the go command.
func (s state) hashOfProgram(name string) string {
	known, ok := s.programs.Load(name)
	if !ok {
		known, _ = s.programs.LoadOrStore(name, readProgram(name))
	}
	return fmt.Sprint(known)
}

func readProgram(name string) string {
	found, err := exec.LookPath(name)
	if err != nil {
		return ""
	}
	content, err := os.ReadFile(found) //nolint:gosec // A program that a test ran.
	if err != nil {
		return ""
	}
	return hash(string(content))
}

func hash(parts ...string) string {
	h := sha256.New()
	for _, p := range parts {
		_, _ = fmt.Fprintf(h, "%d:%s", len(p), p)
	}
	return hex.EncodeToString(h.Sum(nil)[:16])
}
