package compose

import (
	"fmt"
	"strings"
	"testing"
)

func TestAnErrorNamesTheMistake(t *testing.T) {
	for text, want := range map[string]string{
		"name: \u5546\u5e97\nservices: {a: {image: x}}":    "ASCII letters",
		`services: {a: {image: x, ports: ["${NO_PORT}"]}}`: "not set, and were replaced with an empty string: NO_PORT",
		"services: {a: {image: K\xf6ln}}":                  "Line 1 has a character in another encoding",
		"services:\n\ta: {image: x}":                       "Line 2 has a tab",
		"```yaml\nservices: {a: {image: x}}\n```":          "Line 1 has a Markdown code fence",
	} {
		if _, err := Load(t.Context(), Source{Dir: files{"compose.yaml": text}.write(t)}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}
