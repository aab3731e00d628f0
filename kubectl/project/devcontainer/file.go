// Package devcontainer translates a devcontainer.json into an Environment's runtime. It does not access a cluster, and runs none of the
// file's commands.
//
// [Load] reads the file, and [File.Plan] determines where the source code goes. [Plan.Apply] generates the runtime, and reports every key
// as kept, changed or refused. The specification is at https://containers.dev/implementors/json_reference.
package devcontainer

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"github.com/tailscale/hujson"

	"github.com/steading-dev/steading/internal/textfile"
)

// largestFile is the maximum size of a devcontainer.json, in bytes.
const largestFile = 1 << 20

// ErrNoFile means that a folder has no devcontainer.json.
var ErrNoFile = errors.New("there is no .devcontainer/devcontainer.json or .devcontainer.json in this directory")

// A File is a parsed devcontainer.json. The variables in its strings are not expanded yet.
type File struct {
	// Path is the path of the file. Workspace is the directory that an editor would open.
	Path, Workspace string

	keys map[string]json.RawMessage
	config
}

type config struct {
	Image string `json:"image"`
	Build struct {
		Dockerfile string            `json:"dockerfile"`
		Context    string            `json:"context"`
		Target     string            `json:"target"`
		Args       map[string]scalar `json:"args"`
		CacheFrom  texts             `json:"cacheFrom"`
		Options    []string          `json:"options"`
	} `json:"build"`
	// Dockerfile and Context are the older names of build.dockerfile and build.context.
	Dockerfile string `json:"dockerFile"`
	Context    string `json:"context"`

	ComposeFiles texts    `json:"dockerComposeFile"`
	Service      string   `json:"service"`
	RunServices  []string `json:"runServices"`

	Features        map[string]json.RawMessage `json:"features"`
	WorkspaceFolder string                     `json:"workspaceFolder"`
	WorkspaceMount  *mount                     `json:"workspaceMount"`
	Mounts          []mount                    `json:"mounts"`
	ContainerEnv    map[string]scalar          `json:"containerEnv"`
	RemoteEnv       map[string]*scalar         `json:"remoteEnv"`
	ForwardPorts    []scalar                   `json:"forwardPorts"`
	OverrideCommand *bool                      `json:"overrideCommand"`
	Init            *bool                      `json:"init"`
	Privileged      bool                       `json:"privileged"`
	RemoteUser      string                     `json:"remoteUser"`
	ContainerUser   string                     `json:"containerUser"`
	RunArgs         []string                   `json:"runArgs"`

	OnCreate      command `json:"onCreateCommand"`
	UpdateContent command `json:"updateContentCommand"`
	PostCreate    command `json:"postCreateCommand"`
	PostStart     command `json:"postStartCommand"`
	PostAttach    command `json:"postAttachCommand"`
	WaitFor       string  `json:"waitFor"`

	Customizations struct {
		Steading struct {
			// Once lists the lifecycle commands that run only once, even if a stop discards the files that they wrote.
			Once []string `json:"once"`
		} `json:"steading"`
	} `json:"customizations"`
}

// Find returns the devcontainer.json of a folder, or [ErrNoFile].
func Find(folder string) (string, error) {
	for _, name := range []string{".devcontainer/devcontainer.json", ".devcontainer.json"} {
		if _, err := os.Stat(filepath.Join(folder, name)); err == nil {
			return filepath.Join(folder, name), nil
		}
	}
	switch found, _ := fs.Glob(os.DirFS(folder), ".devcontainer/*/devcontainer.json"); len(found) { // Glob cannot fail: the pattern is constant.
	case 0:
		return "", ErrNoFile
	case 1:
		return filepath.Join(folder, found[0]), nil
	default:
		return "", fmt.Errorf("there are several dev containers: choose one with --devcontainer=%s", strings.Join(found, " or --devcontainer="))
	}
}

// Load reads a devcontainer.json.
func Load(path string) (*File, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return nil, err
	}
	opened, err := os.Open(path) //nolint:gosec // The caller's own file.
	if err != nil {
		return nil, err
	}
	defer opened.Close() //nolint:errcheck // The file was only read.
	text, err := io.ReadAll(io.LimitReader(opened, largestFile+1))
	f := &File{Path: path, Workspace: workspaceOf(path)}
	if err == nil {
		err = f.parse(text)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read %s: %w", path, err)
	}
	return f, nil
}

func workspaceOf(path string) string {
	folder := filepath.Dir(path)
	for _, at := range []string{folder, filepath.Dir(folder)} {
		if filepath.Base(at) == ".devcontainer" {
			return filepath.Dir(at)
		}
	}
	return folder
}

func (f *File) parse(text []byte) error {
	const maxBrackets = 10000 // Limits the nesting, because the parser is recursive.
	if len(text) > largestFile || bytes.Count(text, []byte("["))+bytes.Count(text, []byte("{")) > maxBrackets {
		return errors.New("the file is larger than 1 MiB, or has more than 10000 lists and objects")
	}
	written, err := textfile.Decode(text)
	if err != nil {
		return err
	}
	if len(bytes.TrimSpace(written)) == 0 {
		return errors.New("the file is empty: write an object with at least the key \"image\"")
	}
	// Append a newline, to terminate a comment on the file's last line.
	text, err = hujson.Standardize(append(written, '\n'))
	if err != nil {
		return textfile.Explain(errors.New(strings.TrimPrefix(err.Error(), "hujson: ")), written)
	}
	if !utf8.Valid(text) { // The JSON decoder would silently replace the invalid bytes.
		return textfile.Explain(errors.New("the file is not valid UTF-8"), text)
	}
	if json.Unmarshal(text, &f.keys) != nil {
		return errors.New("the file must contain one object in braces")
	}
	if err := json.Unmarshal(text, &f.config); err != nil {
		return explain(text, err)
	}
	switch {
	case len(f.ComposeFiles) > 0 && f.Service == "":
		return errors.New("dockerComposeFile is set, but \"service\" is not: set \"service\" to the compose service that you work in")
	case len(f.ComposeFiles) == 0 && f.Image+f.Build.Dockerfile+f.Dockerfile == "":
		return errors.New("the file specifies nothing to run: set one of the keys image, build.dockerfile or dockerComposeFile")
	case bytes.Contains(text, []byte("${templateOption:")):
		return errors.New("the file is a template: replace each ${templateOption:...} with a value")
	}
	return nil
}
