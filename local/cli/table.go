package cli

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/shellword"
	"github.com/steading-dev/steading/local/platform"
)

func printClaims(w io.Writer, claims []platform.Claim) {
	if len(claims) == 0 {
		line(w, "no claims")
		return
	}
	slices.SortStableFunc(claims, func(a, b platform.Claim) int { return cmp.Compare(a.Namespace, b.Namespace) })
	t := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	line(t, "NAMESPACE", "CLAIM", "READY", "PHASE", "REASON", "AGE")
	for _, c := range claims {
		line(t, c.Namespace, strings.ToLower(c.GVK.Kind)+"/"+c.Name, yes(c.Ready), c.Phase, c.Reason, age(c.Created))
	}
	_ = t.Flush()
}

func printComponents(w io.Writer, components []component) {
	t := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	line(t, "COMPONENT", "PID", "LOG")
	for _, c := range components {
		pid := "down"
		if c.Pid != 0 {
			pid = strconv.Itoa(c.Pid)
		}
		line(t, c.Name, pid, c.Log)
	}
	_ = t.Flush()
}

// printAccess prints how to access the platform, ending with the lines that the user must paste into a shell.
func printAccess(w io.Writer, r *report) {
	if r.Page != "" {
		line(w, "Web UI: "+r.Page)
	}
	for _, c := range r.Claims {
		if c.URL != "" {
			line(w, "Environment "+c.Name+": "+c.URL)
		}
	}
	if r.Edge != "" && !r.InDocker {
		line(w, "Kubeconfig of the edge cluster: "+r.Edge)
	}
	if r.Login != "" {
		line(w, "MCP URL for coding agents: "+r.Login+names.MCPPath)
		line(w, "To sign in as a second user, run `kubectl steading invite ada --tenant globex`, and then `kubectl steading login 'LINK'`.")
	}
	for _, dir := range r.Damaged {
		line(w, "The damaged state of an earlier platform is in "+shellword.QuoteIfNeeded(dir)+". `make down` erases it, together with the current platform's data.")
	}
	printMissingBinaries(w, r)
	line(w, "\nPaste these lines into your shell to use kubectl and `kubectl steading`:")
	line(w, "export KUBECONFIG="+shellword.QuoteIfNeeded(r.Kubeconfig))
	line(w, "export PATH="+shellword.QuoteIfNeeded(r.Bin)+`:"$PATH" STEADING_REGISTRY=`+r.Registry)
	for _, export := range proxyExports(r.Registry) {
		line(w, export)
	}
}

// printMissingBinaries explains how to get the binaries that are not in r.Bin.
func printMissingBinaries(w io.Writer, r *report) {
	missing := func(binary string) bool {
		_, err := os.Stat(filepath.Join(r.Bin, binary))
		return err != nil
	}
	if r.InDocker {
		if missing("kubectl") {
			line(w, "Use your own kubectl, or install it: https://kubernetes.io/docs/tasks/tools/")
		}
		if missing("crossplane") {
			line(w, "The optional crossplane command is not included: https://docs.crossplane.io/latest/cli/")
		}
		return
	}
	if missing("kubectl") {
		line(w, "kubectl: "+r.Kubectl)
	}
	if missing("kubectl-steading") {
		line(w, "The kubectl plugin is still being compiled.")
	}
	if missing("crossplane") {
		line(w, "To get the optional crossplane command, run `make tools`, and then `make up` again.")
	}
}

// line writes a table row. It ignores errors, since there is nowhere to report them.
func line(w io.Writer, cells ...string) {
	_, _ = io.WriteString(w, strings.Join(cells, "\t")+"\n")
}

func age(created time.Time) string {
	if created.IsZero() {
		return ""
	}
	return duration.HumanDuration(time.Since(created))
}

func yes(b bool) string {
	if b {
		return "True"
	}
	return "False"
}
