package names

import (
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"slices"
	"strings"
)

var notInRepository = regexp.MustCompile(`[^a-z0-9]+`)

// BuiltImage returns the repository to which a developer's local docker pushes the image of a compose project's service.
func BuiltImage(prefix, project, service string) string {
	return prefix + "/" + ServiceImage(project, service)
}

// ServiceImage returns the image name for a compose project's service. The name never contains two consecutive hyphens.
func ServiceImage(project, service string) string {
	return strings.Trim(notInRepository.ReplaceAllString(strings.ToLower(project+"-"+service), "-"), "-")
}

// Builder names the Environment that builds images for a user in a scope, which may be empty.
func Builder(person, scope string) string {
	return labelFor("builder-"+shortName(person)+"-"+scope, 35, false) + "-" + shortDigest(person+"\n"+scope, 3)
}

// BuilderScope converts arbitrary words to a valid builder scope. Empty words are omitted.
func BuilderScope(words ...string) string {
	text := strings.Join(slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w == "" }), "-")
	if text == "" || len(text) <= 63 && text == ServiceImage(text, "") {
		return text
	}
	return labelFor(ServiceImage(text, ""), 54, false) + "-" + shortDigest(text, 4)
}

// BuilderRepository returns the repository to which the platform pushes a builder's image. The parts of the name are joined by two hyphens,
// which no part contains. No choice of scope and image can therefore produce another user's repository, or a repository that [BuiltImage]
// returns. The parts are not joined by slashes, because some registries reject additional slashes.
func BuilderRepository(prefix, tenant, person, scope, image string) string {
	parts := []string{ServiceImage(tenant, labelFor(shortName(person), 20, false)) + "-" + shortDigest(person, 6), scope, image}
	return prefix + "/" + strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), "--")
}

// shortName returns a user's name without its issuer and its domain.
func shortName(user string) string {
	short, _, _ := strings.Cut(user[strings.LastIndexAny(user, ":#/")+1:], "@")
	return short
}

func shortDigest(text string, bytes int) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:bytes])
}
