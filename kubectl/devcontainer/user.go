package devcontainer

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/kubectl/compose"
)

// official matches the images of the specification's authors, which name a remote user in their label devcontainer.metadata.
var official = regexp.MustCompile(`^mcr\.microsoft\.com/(?:vscode/)?devcontainers/([a-z-]+)`)

// remoteUsers are those of the official images, where that is not vscode.
var remoteUsers = map[string]string{"javascript-node": "node", "typescript-node": "node", "universal": "codespace"}

// A stage is what a Dockerfile says of an image. Its user is empty unless the Dockerfile sets one.
type stage struct{ base, user string }

// user says how to become the user that the file or its image asks for. A runtime always runs as its image's user.
func (t *translation) user() {
	image, build := t.text(t.Image), t.buildConfig()
	if t.Project != nil {
		image, build = t.Project.Services[t.Service].Image, t.Project.Services[t.Service].Build
	}
	own := stage{base: image}
	if build != nil {
		own = stageOf(build)
	}
	found := official.FindStringSubmatch(own.base)
	if found != nil && found[1] != "universal" {
		own.user = cmp.Or(own.user, "root")
	}
	ask := func(key, why, user string) {
		if user != "" && user != own.user {
			t.say(compose.Changed, key, "%sall runs as the image's own user, often root. To work as %s, %s", why, user, t.wayTo(user, image, build))
		}
	}
	ask("containerUser", "", t.text(t.ContainerUser))
	ask("remoteUser", "", t.text(t.RemoteUser))
	if found != nil && t.RemoteUser == "" {
		ask("remoteUser", "the image's label devcontainer.metadata is not read, so ", cmp.Or(remoteUsers[found[1]], "vscode"))
	}
}

func (t *translation) wayTo(user, image string, build *types.BuildConfig) string {
	const write = `write a Dockerfile with the lines "FROM %s" and "USER %s", and name it in %s in place of image`
	switch {
	case build == nil && t.Project == nil:
		return fmt.Sprintf(write, image, user, "build.dockerfile")
	case build == nil:
		return fmt.Sprintf(write, image, user, "the service's build")
	}
	where, err := filepath.Rel(t.Workspace, dockerfileOf(build))
	if err != nil || build.DockerfileInline != "" {
		where = "the Dockerfile"
	}
	if build.Target != "" {
		where = "the stage " + build.Target + " of " + where
	}
	return fmt.Sprintf(`end %s with "USER %s"`, filepath.ToSlash(where), user)
}

func dockerfileOf(build *types.BuildConfig) string {
	if filepath.IsAbs(build.Dockerfile) {
		return build.Dockerfile
	}
	return filepath.Join(build.Context, build.Dockerfile)
}

// stageOf returns the stage that a build ends with. It expands no variable.
func stageOf(build *types.BuildConfig) stage {
	text := build.DockerfileInline
	if text == "" {
		content, _ := os.ReadFile(dockerfileOf(build)) // The build says why it cannot be read.
		text = string(content)
	}
	current, name, earlier := stage{}, "", map[string]stage{}
	for line := range strings.Lines(strings.TrimPrefix(text, "\ufeff")) {
		switch words := slices.DeleteFunc(strings.Fields(line), func(word string) bool { return strings.HasPrefix(word, "--") }); {
		case len(words) < 2:
		case strings.EqualFold(words[0], "USER"):
			current.user, _, _ = strings.Cut(words[1], ":")
		case !strings.EqualFold(words[0], "FROM"):
		case name != "" && name == build.Target:
			return current
		default:
			earlier[name] = current
			current, name = cmp.Or(earlier[words[1]], stage{base: words[1]}), ""
			if len(words) == 4 {
				name = words[3]
			}
		}
	}
	return current
}
