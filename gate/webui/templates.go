package webui

import (
	"embed"
	"html/template"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/steading-dev/steading/internal/client/display"
	"github.com/steading-dev/steading/internal/client/trace"
)

//go:embed templates
var templates embed.FS

var stateLabels = map[trace.State]string{trace.Good: "Healthy", trace.Waiting: "Waiting", trace.Broken: "Broken", trace.Off: "Inactive"}

// parseTemplates returns templates whose links begin with root.
func parseTemplates(root string) *template.Template {
	return template.Must(template.New("").Funcs(template.FuncMap{
		"root":    func() string { return root },
		"class":   func(s trace.State) string { return strings.ToLower(string(s)) },
		"label":   func(s trace.State) string { return stateLabels[s] },
		"lower":   strings.ToLower,
		"age":     func(t time.Time) string { return duration.ShortHumanDuration(max(0, time.Since(t))) },
		"date":    display.Date,
		"seconds": func(n int64) string { return duration.HumanDuration(time.Duration(n) * time.Second) },
		"amount":  func(q resource.Quantity) string { return trace.Short(&q) },
		"capital": capital,
		"hint":    newHint,
		"share":   share,
		"scope":   scope,
	}).ParseFS(templates, "templates/*.html"))
}

// capital capitalizes the first letter of an error's text, so that it can start a sentence.
func capital(text string) string {
	if rest, ok := strings.CutPrefix(text, "cpu "); ok {
		return "CPU " + rest
	}
	first, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(first)) + text[size:]
}

// scoped passes a value to a nested template together with the page's view, which such a template cannot reach otherwise.
type scoped struct {
	View  view
	Value any
}

func scope(v view, value any) scoped { return scoped{v, value} }

// A hint is a sentence that may end in a command to copy.
type hint struct{ Text, Command string }

func newHint(text string) hint {
	if before, args, ok := strings.Cut(text, ": kubectl "); ok {
		return hint{before + ":", "kubectl " + args}
	}
	return hint{Text: text}
}

// share returns a stage's percentage of the total time of all stages.
func share(stage trace.Stage, all []trace.Stage) int64 {
	var total int64
	for _, s := range all {
		total += s.Seconds
	}
	return 100 * stage.Seconds / max(1, total)
}
