package up

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/pmezard/go-difflib/difflib"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// maxDiffed is the maximum combined size, in bytes, of two file versions for which a diff is shown.
const maxDiffed = 1 << 20

// canAsk reports whether the streams are a terminal, so that the user can see a prompt and answer it.
func canAsk(s terminal.Streams) bool { return terminal.Is(s.In) && terminal.Is(s.Err) }

// askAtTerminal returns fetch options that prompt the user once to confirm all deletions, and all files that the local machine could run or
// interpret. Without a terminal, none of those changes is fetched.
func (f *projectFolder) askAtTerminal(ctx context.Context, s terminal.Streams) syncdir.FetchOptions {
	return syncdir.FetchOptions{
		Offers: func(syncdir.Change) bool { return canAsk(s) },
		Agree: func(asked []*syncdir.Incoming) (bool, error) {
			if err := f.showChanges(s.Err, asked); err != nil {
				return false, err
			}
			return s.Confirm(ctx, f.question(asked))
		},
	}
}

func (f *projectFolder) question(asked []*syncdir.Incoming) string {
	var written, deleted []string
	for _, in := range asked {
		if in.Kind == 0 {
			deleted = append(deleted, in.Path)
		} else {
			written = append(written, in.Path)
		}
	}
	switch {
	case len(deleted) == 0:
		return fmt.Sprintf("Write %s, which tools on this computer may run or load as configuration?", f.count(written))
	case len(written) == 0:
		return fmt.Sprintf("Delete %s locally too?", f.count(deleted))
	default:
		return fmt.Sprintf("Write %s, which tools on this computer may run or load as configuration, and delete %s?", f.count(written), f.count(deleted))
	}
}

// showChanges prints a diff for each file. The deletions come last, directly before the prompt.
func (f *projectFolder) showChanges(to io.Writer, asked []*syncdir.Incoming) error {
	for _, in := range asked {
		if in.Kind == 0 {
			continue
		}
		if err := showDiff(to, f.Shown(in.Path), in); err != nil {
			return err
		}
	}
	for _, in := range asked {
		if in.Kind == 0 {
			terminal.Sayf(to, "%s was deleted in the environment", f.Shown(in.Path))
		}
	}
	return nil
}

func showDiff(to io.Writer, shown string, in *syncdir.Incoming) error {
	here, inside := in.Here, in.Inside
	switch {
	case in.Kind == filesync.Link:
		terminal.Sayf(to, "%s is a link to %s in the environment", shown, inside)
	case len(here)+len(inside) == 0:
		terminal.Sayf(to, "%s is empty", shown)
	case len(here)+len(inside) > maxDiffed || bytes.IndexByte(here, 0) >= 0 || bytes.IndexByte(inside, 0) >= 0:
		terminal.Sayf(to, "%s is binary or too large for a diff: %s locally, %s in the environment", shown, terminal.Bytes(int64(len(here))), terminal.Bytes(int64(len(inside))))
	default:
		if err := printDiff(to, shown, "in the environment", here, inside); err != nil {
			return err
		}
	}
	if in.Executable() {
		terminal.Say(to, "The file is executable.")
	}
	return nil
}

// printDiff prints a unified diff. The two labels name the versions.
func printDiff(to io.Writer, beforeLabel, afterLabel string, before, after []byte) error {
	diff, err := difflib.GetUnifiedDiffString(difflib.UnifiedDiff{
		A: linesOf(before), B: linesOf(after), FromFile: terminal.Plain(beforeLabel), ToFile: afterLabel, Context: 3,
	})
	for line := range strings.Lines(diff) {
		terminal.Say(to, strings.TrimSuffix(line, "\n"))
	}
	return err
}

// linesOf splits text into lines that each end in a newline, including the last.
func linesOf(text []byte) (all []string) {
	for line := range strings.Lines(string(text)) {
		all = append(all, strings.TrimSuffix(line, "\n")+"\n")
	}
	return all
}

// confirmPlan prompts before a secret switches between a generated and a supplied value, and before an upgrade restarts a server that has
// data in memory. Without a terminal, the plan proceeds after its warnings, because scripts cannot answer.
func (op *operation) confirmPlan(ctx context.Context, p *deployPlan) error {
	if op.confirmed || op.IsDryRun() || op.mode.inWatch() || !canAsk(op.Streams) {
		return nil
	}
	var questions []string
	if p.switchesSecrets {
		questions = append(questions, "Replace the value?")
	}
	if p.losesMemory {
		questions = append(questions, "Restart the services?")
	}
	for _, question := range questions {
		if agreed, err := op.Confirm(ctx, question); err != nil || !agreed {
			return cmp.Or(err, errors.New("nothing was changed"))
		}
	}
	return nil
}
