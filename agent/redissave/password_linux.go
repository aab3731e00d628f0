package redissave

import (
	"os"
	"regexp"
	"slices"
	"strings"
)

// requirePass matches the password in a script or in a configuration file.
var requirePass = regexp.MustCompile(`(?m)^[^#\n]*requirepass[ \t]+("[^"\n]*"|'[^'\n]*'|\S+)`)

// passwords returns the possible passwords of a server, from its container's command line and variables. The caller cannot pass the
// password, because the arguments of an exec appear in the cluster's audit log.
func passwords(command []string, variable func(string) string) []string {
	all := []string{variable("REDIS_PASSWORD"), variable("VALKEY_PASSWORD"), variable("REDISCLI_AUTH")}
	if i := slices.Index(command, "--requirepass"); i >= 0 && i+1 < len(command) {
		all = append(all, command[i+1])
	}
	texts := append(slices.Clone(command), variable("REDIS_ARGS"), variable("VALKEY_EXTRA_FLAGS"))
	for word := range strings.FieldsSeq(strings.Join(command, " ")) {
		if strings.HasSuffix(word, ".conf") {
			content, _ := os.ReadFile(word) //nolint:gosec // The container's own file. If it is unreadable, it provides no password.
			texts = append(texts, string(content))
		}
	}
	for _, match := range requirePass.FindAllStringSubmatch(strings.Join(texts, "\n"), -1) {
		written := strings.Trim(match[1], `"'`)
		all = append(all, written, os.Expand(written, variable))
	}
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(password string) bool { return password == "" })
}
