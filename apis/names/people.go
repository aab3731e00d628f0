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
	// Viewers names the RoleBinding of [TenantViewerRole], which members have too.
	Viewers = "steading-viewers"
	// TenantMemberRole is the ClusterRole that lets members write.
	TenantMemberRole = "steading:tenant-member"
	// TenantViewerRole is the ClusterRole that lets members and viewers read.
	TenantViewerRole = "steading:tenant-viewer"
	// Memberships is a resource that exists only in RBAC. Admission policies know members and viewers by the right to use it.
	Memberships = "memberships"
)

// Annotations of a tenant's namespace, which admission policies read.
const (
	// AnnotationInUse is "true" while the Tenant exists. The namespace cannot be deleted meanwhile.
	AnnotationInUse = "steading.dev/in-use"
	// AnnotationOverdrawn lists the members who have too many claims that are not admitted, one on each line. They cannot create more.
	AnnotationOverdrawn = "steading.dev/overdrawn"
)

// TeamPrefix begins the names of the Secrets and ConfigMaps that every member's claim may name. No environment has two hyphens in a
// row, so no [ComposeSecret] begins with this or a [PersonalPrefix] by accident.
const TeamPrefix = "team--"

const personalPrefix = "user--"

// IsPersonal reports whether a name begins with anybody's [PersonalPrefix].
func IsPersonal(name string) bool {
	return strings.HasPrefix(name, personalPrefix) && strings.Contains(name, ".")
}

var escapedInPrefix = regexp.MustCompile(`[^a-z0-9]`)

// PersonalPrefix begins the names of a member's Secrets and ConfigMaps. No user's prefix begins with another's. The admission
// policies derive it too, and CEL has no hash function, so it escapes as URLs do, with a hyphen for the percent sign.
func PersonalPrefix(user string) string {
	return personalPrefix + escapedInPrefix.ReplaceAllStringFunc(user, func(c string) string { return "-" + hex.EncodeToString([]byte(c)) }) + "."
}

// NotOnePerson matches the user names that a role's session gets from the clients of AWS. Everybody who assumes the role has the
// first, and the others change with each session. The admission policies repeat the expression.
const NotOnePerson = `(^|[/:])(EKSGetTokenAuth|(botocore-session|aws-go-sdk|aws-sdk-js)-[0-9]+|[{][{]SessionName(Raw)?[}][}])$|:assumed-role/.+/[0-9]{13,}$`

// PersonalEnvironment is the default name of a member's environment for a project.
func PersonalEnvironment(project, user string) string {
	return labelFor(project+"-"+shortName(user), 37, false) + "-" + shortDigest(user, 2)
}
