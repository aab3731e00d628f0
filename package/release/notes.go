package release

import (
	"fmt"
	"io/fs"
	"strings"
)

// Notes returns a version's section of CHANGELOG.md. A prerelease uses the section of its final version.
func Notes(source fs.FS, version string) (string, error) {
	changelog, err := fs.ReadFile(source, "CHANGELOG.md")
	if err != nil {
		return "", err
	}
	final, _, _ := strings.Cut(version, "-")
	for _, section := range strings.Split(string(changelog), "\n## ")[1:] {
		heading, body, _ := strings.Cut(section, "\n")
		if name, _, _ := strings.Cut(heading, " "); name == final {
			return absolute(strings.TrimSpace(body), version) + "\n", nil
		}
	}
	return "", fmt.Errorf("CHANGELOG.md has no section %q: add the section and describe the changes; see contributing/releases.md", "## "+final)
}

// absolute converts relative links to the documentation into absolute URLs, so that they work outside the source tree.
func absolute(text, version string) string {
	return strings.ReplaceAll(text, "](docs/", "](https://github.com/steading-dev/steading/blob/"+version+"/docs/")
}
