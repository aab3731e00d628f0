package devcontainer

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/shellword"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// longestWord is the maximum length of one argument or value in a claim.
const longestWord = 4096

// commands translates the lifecycle commands into setup steps. Stopping an environment is not a rebuild of the dev container, so
// onCreateCommand, updateContentCommand and postCreateCommand run again only if the stop has discarded the files that they wrote.
func (t *translation) commands() {
	for _, c := range []struct {
		key string
		command
	}{{"onCreateCommand", t.OnCreate}, {"updateContentCommand", t.UpdateContent}, {"postCreateCommand", t.PostCreate}} {
		switch script, local := t.script(c.command); {
		case script == "":
		case slices.Contains(t.Customizations.Steading.Once, c.key):
			t.step(c.key, script, local, steading.SetupOnce)
		default:
			t.step(c.key, script, local, steading.SetupUnlessKept)
		}
	}
	start, local := t.script(t.PostStart)
	attach, alsoLocal := t.script(t.PostAttach)
	if start != "" && t.WaitFor == "postStartCommand" {
		t.step("postStartCommand", start, local, "")
		start = ""
	}
	// Run postStartCommand and postAttachCommand in the background. Editors do not wait for these commands, so they may start a server and
	// never exit.
	var later []string
	for _, script := range []string{start, attach} {
		if script != "" {
			later = append(later, "/bin/sh -c "+shellword.QuoteIfNeeded(script))
		}
	}
	if len(later) > 0 {
		t.step("in-the-background", strings.Join(later, " && ")+" &", local || alsoLocal, "")
	}
	if attach != "" {
		t.addFinding(compose.Changed, "postAttachCommand", "the command runs at each start, in the background and without a terminal")
	}
}

// script returns a command as an sh script, or "". The result local has the same meaning as in [Plan.expand].
func (t *translation) script(c command) (script string, local bool) {
	expand := func(text string) string {
		expanded, isLocal := t.expand(text)
		local = local || isLocal
		return expanded
	}
	var parts, waits []string
	for _, word := range c.words {
		parts = append(parts, shellword.QuoteIfNeeded(expand(word)))
	}
	for i, name := range slices.Sorted(maps.Keys(c.parallel)) {
		one, isLocal := t.script(c.parallel[name])
		parts, local = append(parts, fmt.Sprintf("/bin/sh -c %s & p%d=$!;", shellword.QuoteIfNeeded(one), i)), local || isLocal
		waits = append(waits, fmt.Sprintf("wait $p%d", i))
	}
	script = strings.Join(append(parts, expand(c.line), strings.Join(waits, " && ")), " ")
	return strings.TrimSpace(script), local
}

func (t *translation) step(name, script string, local bool, when steading.SetupTime) {
	script = t.preamble + script
	if local || t.localPreamble || compose.HasPassword(script) || len(script) > longestWord {
		key := "DEVCONTAINER_" + strings.ToUpper(strings.ReplaceAll(name, "-", "_"))
		t.secret[key], script = script, `eval "$`+key+`"`
	}
	t.runtime.Setup = append(t.runtime.Setup, steading.SetupStep{Name: name, Command: []string{"/bin/sh", "-c", script}, When: when})
}
