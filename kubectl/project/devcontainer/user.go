package devcontainer

import (
	"cmp"
	"encoding/json"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/internal/textfile"
	"github.com/steading-dev/steading/kubectl/project/compose"
	"github.com/steading-dev/steading/kubectl/project/dockerfile"
)

// official matches the official dev container images, which name a remote user in their label devcontainer.metadata.
var official = regexp.MustCompile(`^mcr\.microsoft\.com/(?:vscode/)?devcontainers/([a-z-]+)`)

// remoteUsers maps each official image whose remote user is not vscode to that user.
var remoteUsers = map[string]string{"javascript-node": "node", "typescript-node": "node", "universal": "codespace"}

// metadataLabel is the image label that holds a list of devcontainer.json fragments. Later fragments override earlier ones.
const metadataLabel = "devcontainer.metadata"

// users holds the users from a file or an image label. Shells and commands run as Remote, and the container's own command runs as
// Container.
type users struct {
	Remote    string `json:"remoteUser"`
	Container string `json:"containerUser"`
}

// user sets the runtime's user to the one that the file or its image specifies, and persists that user's home directory.
func (t *translation) user() {
	asked := users{Remote: t.text(t.RemoteUser), Container: t.text(t.ContainerUser)}
	if asked.Remote == "" {
		labelled := t.labelledUsers()
		asked = users{Remote: labelled.Remote, Container: cmp.Or(asked.Container, labelled.Container)}
	}
	key, user := "remoteUser", asked.Remote
	if user == "" {
		key, user = "containerUser", asked.Container
	}
	own := cmp.Or(asked.Container, t.runtime.User)
	switch {
	case user == "":
	case !compose.IsUser(user):
		t.addFinding(compose.Refused, key, "%.40q is not a valid user: write a name or a number, such as vscode or 1000", user)
	case t.OnMachine:
		t.addFinding(compose.Changed, key, `on a machine, all processes run as the image's own user. To work as %s, end a Dockerfile with "USER %[1]s"`, user)
	default:
		t.runtime.User = user
		if !t.overridesCommand() && own != user {
			t.addFinding(compose.Changed, key, "the container's own command runs as %s too", user)
		}
	}
	t.runtime.Home.KeepUserHome = !t.OnMachine
}

// labelledUsers returns the users from the image's label. If the registry lookup fails, it falls back to the known users of the official
// images.
func (t *translation) labelledUsers() (u users) {
	image, known := t.Inspect.Of(t.runtime.Image)
	if !known {
		return t.officialUsers()
	}
	label := []byte(image.Labels[metadataLabel])
	var parts []json.RawMessage
	if json.Unmarshal(label, &parts) != nil {
		parts = []json.RawMessage{label}
	}
	for _, part := range parts {
		_ = json.Unmarshal(part, &u) // Ignore an invalid fragment, which then sets no user.
	}
	return users{Remote: t.text(u.Remote), Container: t.text(u.Container)}
}

func (t *translation) officialUsers() users {
	image, build := t.text(t.Image), t.buildConfig()
	if t.Project != nil {
		image, build = t.Project.Services[t.Service].Image, t.Project.Services[t.Service].Build
	}
	if build != nil {
		image = baseOf(build)
	}
	if found := official.FindStringSubmatch(image); found != nil {
		return users{Remote: cmp.Or(remoteUsers[found[1]], "vscode")}
	}
	return users{}
}

func dockerfileOf(build *types.BuildConfig) string {
	if filepath.IsAbs(build.Dockerfile) {
		return build.Dockerfile
	}
	return filepath.Join(build.Context, build.Dockerfile)
}

// baseOf returns the base image of a build's target stage, or of its last stage. It does not expand variables.
func baseOf(build *types.BuildConfig) string {
	text := build.DockerfileInline
	if text == "" {
		content, _ := textfile.Read(dockerfileOf(build)) // The build reports read errors.
		text = string(content)
	}
	base, stages := "", map[string]string{}
	for _, words := range dockerfile.Split(text) {
		_, operands := dockerfile.SplitFlags(words[1:])
		if len(operands) == 0 || !strings.EqualFold(words[0].Text, "FROM") {
			continue
		}
		base = cmp.Or(stages[operands[0].Text], operands[0].Text)
		if len(operands) == 3 {
			stages[operands[2].Text] = base
		}
	}
	return cmp.Or(stages[build.Target], base)
}
