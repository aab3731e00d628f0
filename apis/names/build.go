package names

import (
	"regexp"
	"strings"
)

var notInRepository = regexp.MustCompile(`[^a-z0-9]+`)

// BuiltImage is the repository to which kubectl steading up pushes the image of a project's service.
func BuiltImage(prefix, project, service string) string {
	return prefix + "/" + strings.Trim(notInRepository.ReplaceAllString(strings.ToLower(project+"-"+service), "-"), "-")
}
