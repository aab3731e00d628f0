package names

import (
	"encoding/hex"
	"regexp"
	"strings"
)

// The RBAC of members and viewers, in their tenant's namespace.
const (
	// Members names the RoleBinding of [TenantMemberRole].
	Members = "steading-members"
	// Viewers names the RoleBinding of [TenantViewerRole]. Its subjects are both viewers and members.
	Viewers = "steading-viewers"
	// TenantMemberRole is the ClusterRole that lets members write.
	TenantMemberRole = "steading:tenant-member"
	// TenantViewerRole is the ClusterRole that lets members and viewers read.
	TenantViewerRole = "steading:tenant-viewer"
	// Memberships is a resource that exists only in RBAC. Admission policies identify members and viewers by their permission to use it.
	Memberships = "memberships"
)

// Annotations of a tenant's namespace, which admission policies read.
const (
	// AnnotationInUse is "true" while the Tenant exists. The namespace cannot be deleted meanwhile.
	AnnotationInUse = "steading.dev/in-use"
	// AnnotationOverdrawn lists, one per line, the members who have too many claims that have not been admitted. These members cannot
	// create more claims.
	AnnotationOverdrawn = "steading.dev/overdrawn"
)

// TeamPrefix is the name prefix of the Secrets and ConfigMaps that every member's claim may reference. No environment name contains two
// consecutive hyphens, so no [ComposeSecret] accidentally begins with this prefix or a [PersonalPrefix].
const TeamPrefix = "team--"

const personalPrefix = "user--"

// IsPersonal reports whether a name begins with anybody's [PersonalPrefix].
func IsPersonal(name string) bool {
	return strings.HasPrefix(name, personalPrefix) && strings.Contains(name, ".")
}

var escapedInPrefix = regexp.MustCompile(`[^a-z0-9]`)

// PersonalPrefix returns the name prefix of a member's Secrets and ConfigMaps. No user's prefix begins with another user's prefix. Special
// characters are escaped as in URLs, with a hyphen instead of the percent sign. They are not hashed, because the admission policies must
// derive the same prefix in CEL, which has no hash function.
func PersonalPrefix(user string) string {
	return personalPrefix + escapedInPrefix.ReplaceAllStringFunc(user, func(c string) string { return "-" + hex.EncodeToString([]byte(c)) }) + "."
}

// NotOnePerson matches the user names that AWS clients give to the session of an assumed role. Such names do not identify one user:
// EKSGetTokenAuth is shared by all users who assume the role, and the generated names change with each session. The admission policies
// repeat this expression.
const NotOnePerson = `(^|[/:])(EKSGetTokenAuth|(botocore-session|aws-go-sdk|aws-sdk-js)-[0-9]+|[{][{]SessionName(Raw)?[}][}])$|:assumed-role/.+/[0-9]{13,}$`

// PersonalEnvironment is the default name of a member's environment for a project.
func PersonalEnvironment(project, user string) string {
	return labelFor(project+"-"+shortName(user), 37, false) + "-" + shortDigest(user, 2)
}
