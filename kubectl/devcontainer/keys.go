package devcontainer

import (
	"encoding/json"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/steading-dev/steading/kubectl/compose"
)

// kept lists the keys that work as they do under docker, unless the report has another finding for them. The keys $schema and name are only
// descriptive.
var kept = []string{
	"$schema", "name", "image", "build", "dockerFile", "context", "dockerComposeFile", "service", "runServices", "workspaceFolder",
	"workspaceMount", "mounts", "containerEnv", "remoteEnv", "overrideCommand", "init", "privileged", "runArgs", "waitFor", "features",
	"overrideFeatureInstallOrder", "onCreateCommand", "updateContentCommand", "postCreateCommand", "postStartCommand", "postAttachCommand",
	"forwardPorts", "customizations", "remoteUser", "containerUser",
}

const (
	ofTheEditor          = "the editor comes by SSH and does not read it; list extensions in .vscode/extensions.json"
	noEffectOnPrivileges = "it has no effect: the container has the default capabilities and system calls"
)

// differences explains how the keys that have no equivalent are handled.
var differences = map[string]string{
	"capAdd": noEffectOnPrivileges, "securityOpt": noEffectOnPrivileges,
	"extensions": ofTheEditor, "settings": ofTheEditor,
	"initializeCommand": "it is not run; if the build needs it, run it yourself first",
	"appPort":           "nothing is published on this computer: kubectl steading open reaches every port",
	"hostRequirements":  "it has no effect: set the size with --cpu, --memory and --storage",
	"shutdownAction":    "closing the editor stops nothing; use --stop-after-idle",
	"secrets":           "nobody asks for them: pass each in containerEnv as ${localEnv:NAME}",
}

// otherKeys adds a finding for each key of the file that has none yet.
func (t *translation) otherKeys() {
	if t.Privileged {
		t.addFinding(compose.Refused, "privileged", "it opens the host, which is closed to environments: remove it")
	}
	t.forwardPorts()
	if len(t.Build.Options) > 0 {
		t.addFinding(compose.Changed, "build", "its options have no effect")
	}
	var tools map[string]json.RawMessage
	_ = json.Unmarshal(t.keys["customizations"], &tools) // Ignore the error: the key is absent, or parse has validated it.
	for _, tool := range slices.Sorted(maps.Keys(tools)) {
		if tool == "vscode" {
			t.addFinding(compose.Changed, "customizations", ofTheEditor)
		} else if tool != "steading" {
			t.addFinding(compose.Changed, "customizations", "those for %.40s have no effect", tool)
		}
	}
	for feature := range t.Features {
		if strings.Contains(feature, "docker-in-docker") || strings.Contains(feature, "-of-docker") || strings.Contains(feature, "docker-from-docker") {
			t.addFinding(compose.Changed, "features", "docker's feature starts no daemon; set spec.docker.enabled, if the Tenant allows it")
		}
	}
	if t.HasFeatures() {
		t.addFinding(compose.Changed, "features", "the devcontainer CLI installs them into the image; their entrypoints, mounts and lifecycle commands are left out")
	}
	for _, key := range slices.Sorted(maps.Keys(t.keys)) {
		switch {
		case slices.ContainsFunc(t.stack.Report, func(f compose.Finding) bool { return f.Service == filepath.Base(t.Path) && f.Key == key }):
		case t.options.SkipCommands && strings.HasSuffix(key, "Command") && key != "overrideCommand":
			t.addFinding(compose.Changed, key, "it is skipped")
		case slices.Contains(kept, key):
			t.addFinding(compose.Kept, key, "")
		case differences[key] != "":
			t.addFinding(compose.Changed, key, "%s", differences[key])
		default:
			t.addFinding(compose.Changed, key, "it has no effect")
		}
	}
}
