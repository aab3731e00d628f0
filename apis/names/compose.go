package names

import (
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"strconv"
	"strings"
)

// Annotations of an Environment that kubectl steading up has written.
const (
	// AnnotationProject names the compose project that the Environment was generated from.
	AnnotationProject = "steading.dev/project"
	// AnnotationUpBy names the user who created the Environment. Other commands of kubectl steading also write it.
	AnnotationUpBy = "steading.dev/up-by"
)

// AnnotationSendIgnored on an Environment that kubectl steading up has written is "true" if files that git ignores are synced to the
// environment, and "false" otherwise.
const AnnotationSendIgnored = "steading.dev/send-ignored"

// ProjectVolume is the synced volume that holds the project's folder.
const ProjectVolume = "steading-project"

// MountsVolume is the volume that holds the writable bind mounts of a project that is not synced.
const MountsVolume = "steading-mounts"

// InitialFiles is the prefix of the path of a container's file that is copied into a mount of [MountsVolume], instead of being mounted.
// The rest of the path is the copy's path in the container.
const InitialFiles = "/." + MountsVolume

// LabelComposeOf names the environment, on the Secrets that kubectl steading up has written for it.
const LabelComposeOf = "steading.dev/compose-of"

// AnnotationWrittenAt on a Secret with [LabelComposeOf] is when kubectl steading up last wrote the Secret ahead of its claim, in RFC 3339.
const AnnotationWrittenAt = "steading.dev/written-at"

// ComposeSecret names the Secret with the secret values and the files of an environment's compose file.
func ComposeSecret(environment string) string { return environment + ".compose" }

// ComposeRuntimeSecret names the Secret with the secret variables of an environment's runtime.
func ComposeRuntimeSecret(environment string) string { return environment + ".compose-runtime" }

// ComposeEnvironment returns the default name of a project's environment.
func ComposeEnvironment(project string) string { return labelFor(project, 42, false) }

// ComposeService returns the name in spec.services for a service of a compose file. If taken reports that the name is in use, a hash is
// appended.
func ComposeService(service string, taken func(string) bool) string {
	text := service
	if name := labelFor(text, 30, false); name[0] < 'a' {
		text = "s-" + text
	}
	return labelFor(text, 30, taken(labelFor(text, 30, false)))
}

// ComposeVolume returns the name that a compose file's volume or folder has in the claim. The name depends only on the source, so that
// later deployments find the same data.
func ComposeVolume(source string) string {
	return labelFor(source, 40, !plainVolume.MatchString(source)) // Without a hash, db_data and db-data would collide.
}

// ComposePort returns the name for a port of the compose service that becomes the runtime.
func ComposePort(port int32) string { return "port-" + strconv.Itoa(int(port)) }

// ComposeVariableKey is the key in [ComposeSecret] of a service's variable.
func ComposeVariableKey(service, variable string) string { return "env." + service + "." + variable }

// ComposeGroupKey is the key in [ComposeSecret] of a service's group of variables.
func ComposeGroupKey(service string) string { return "group." + service }

// ComposeFileKey returns the key of a file in [ComposeSecret]. source is the file's path in the repository, or its name in the compose
// file.
func ComposeFileKey(source string) string { return "file." + labelFor(source, 100, true) }

// ComposeRevision returns the key for a later revision of a value. Revision 0 is the key itself.
func ComposeRevision(key string, revision int) string {
	if revision == 0 {
		return key
	}
	return strconv.Itoa(revision) + "." + key
}

// IsComposeRevision reports whether a candidate is a revision of a key.
func IsComposeRevision(candidate, key string) bool {
	return strings.TrimPrefix(strings.TrimLeft(candidate, "0123456789"), ".") == key
}

var (
	notInLabel  = regexp.MustCompile(`[^a-z0-9]+`)
	plainVolume = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)
)

// labelFor converts any text to a DNS label of at most the given length. The label ends in a hash of the text if unique is true, or if the
// label would otherwise be too long or empty.
func labelFor(text string, most int, unique bool) string {
	label := strings.Trim(notInLabel.ReplaceAllString(strings.ToLower(text), "-"), "-")
	if !unique && label != "" && len(label) <= most {
		return label
	}
	sum := sha256.Sum256([]byte(text))
	hash := hex.EncodeToString(sum[:3])
	return strings.TrimPrefix(strings.TrimSuffix(label[:min(len(label), most-len(hash)-1)], "-")+"-"+hash, "-")
}
