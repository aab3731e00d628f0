package recipe

import (
	"regexp"
	"strings"
)

var secretName = regexp.MustCompile(`(?i)PASS|_PWD|SECRET|TOKEN|KEY|AUTH|URL|URI|DSN`)

// redact returns text with "[redacted]" in place of the values of environment variables whose names suggest a secret.
func (t Target) redact(text string) string {
	for _, entry := range t.Env {
		name, _, _ := strings.Cut(entry, "=")
		if !secretName.MatchString(name) {
			continue
		}
		if value := t.setting(strings.TrimSuffix(name, "_FILE")); len(value) >= 4 {
			text = strings.ReplaceAll(text, value, "[redacted]")
		}
	}
	return text
}
