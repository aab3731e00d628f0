package overlap

import (
	"fmt"
	"slices"
	"strings"
)

// A verb is the first word of a step.
type verb string

const (
	// write tries to write several records, which also lets the earlier operations make progress.
	write verb = "write"
	// change deploys a working version, and crash a version that exits at startup.
	change verb = "change"
	crash  verb = "crash"

	stop         verb = "stop"
	start        verb = "start"
	addVolume    verb = "add-volume"
	removeVolume verb = "remove-volume"
	resize       verb = "resize"

	backup verb = "backup"
	// restore and clone use one of the good backups. If there is none, they wait for the running backups.
	restore verb = "restore"
	clone   verb = "clone"
	// rename clones the current data, and deletes the source at once. It can only be the last step.
	rename verb = "rename"
	// cancel deletes the oldest unfinished backup or restore.
	cancel verb = "cancel"

	deletePod      verb = "delete-pod"
	deleteProvider verb = "delete-provider"

	// await waits until the oldest unfinished transfer reaches a stage, or until all transfers have finished. "await ready" also waits
	// for the result of the deployment, but unlike check, not for clones.
	await verb = "await"
	// check waits until the environment is quiet, and verifies it.
	check verb = "check"
)

// arguments lists the valid arguments of each verb.
var arguments = map[verb][]string{
	write:          {""},
	change:         {"app", "journal"},
	crash:          {"app", "migrate"},
	stop:           {""},
	start:          {""},
	addVolume:      {"a", "b"},
	removeVolume:   {"a", "b"},
	resize:         {"small", "large"},
	backup:         {""},
	restore:        {"newest", "oldest"},
	clone:          {"newest", "oldest"},
	rename:         {""},
	cancel:         {""},
	deletePod:      {"app", "db", "migrate", "journal", "transfer"},
	deleteProvider: {"runtime", "backup"},
	await:          {"started", "paused", "halfway", "finished", "ready"},
	check:          {""},
}

// A Step is one line of a script: a verb and, for some verbs, an argument.
type Step struct {
	verb     verb
	argument string
}

func (s Step) String() string { return strings.TrimSpace(string(s.verb) + " " + s.argument) }

// isOperation reports whether the step acts on the platform, rather than observing it.
func (s Step) isOperation() bool { return s.verb != await && s.verb != check }

// A Script is a sequence of steps.
type Script []Step

// String returns the text that [Parse] accepts.
func (s Script) String() string {
	var text strings.Builder
	for _, step := range s {
		text.WriteString(step.String() + "\n")
	}
	return text.String()
}

// Parse reads a script with one step on each line. A comment starts with #.
func Parse(text string) (Script, error) {
	var script Script
	for i, line := range strings.Split(text, "\n") {
		line, _, _ = strings.Cut(line, "#")
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}
		step := Step{verb(words[0]), strings.Join(words[1:], " ")}
		valid, known := arguments[step.verb]
		if !known {
			return nil, fmt.Errorf("line %d has the unknown verb %q: script.go lists the verbs", i+1, step.verb)
		}
		if !slices.Contains(valid, step.argument) {
			return nil, fmt.Errorf("line %d has the invalid argument %q: %s takes one of %q", i+1, step.argument, step.verb, valid)
		}
		if len(script) > 0 && script[len(script)-1].verb == rename {
			return nil, fmt.Errorf("line %d follows rename, which deletes the environment: make rename the last step", i+1)
		}
		script = append(script, step)
	}
	return script, nil
}
