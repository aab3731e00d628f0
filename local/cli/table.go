package cli

import (
	"cmp"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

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

func printAccess(w io.Writer, r *report) {
	for _, c := range r.Claims {
		if c.URL != "" {
			line(w, "address of "+c.Name+": "+c.URL)
		}
	}
	line(w, r.Pods)
	printPrograms(w, r)
	line(w, "\nPaste these lines to use kubectl and `kubectl steading`:")
	line(w, "export KUBECONFIG="+quoted(r.Kubeconfig))
	line(w, "export PATH="+quoted(r.Bin)+`:"$PATH" STEADING_REGISTRY=`+r.Registry)
	if r.Login != "" {
		line(w, "\nto be a second person: kubectl steading invite ada --tenant globex, then kubectl steading login 'LINK'")
	}
	if r.Page != "" {
		line(w, "\npage: "+r.Page)
	}
}

// printPrograms says where the edge's kubeconfig and kubectl are, and how to get the programs that Bin lacks.
func printPrograms(w io.Writer, r *report) {
	lacks := func(program string) bool {
		_, err := os.Stat(filepath.Join(r.Bin, program))
		return err != nil
	}
	if r.InDocker {
		if lacks("kubectl") {
			line(w, "kubectl: use your own, such as Docker Desktop's, or see https://kubernetes.io/docs/tasks/tools/")
		}
		if lacks("crossplane") {
			line(w, "the crossplane command: see https://docs.crossplane.io/latest/cli/")
		}
		return
	}
	if r.Edge != "" {
		line(w, "edge cluster: "+r.Edge)
	}
	line(w, "kubectl of the same version: "+r.Kubectl)
	if lacks("kubectl-steading") {
		line(w, "the plugin: make up is still compiling it")
	}
	if lacks("crossplane") {
		line(w, "the crossplane command: `make tools` compiles it, and the next `make up` puts it on the PATH below")
	}
}

var plainPath = regexp.MustCompile(`^[\w./-]+$`)

// quoted returns path as one shell word.
func quoted(path string) string {
	if plainPath.MatchString(path) {
		return path
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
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
