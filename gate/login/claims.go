package login

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/gate/ticket"
)

// maxName limits the length of a name, so that a session fits in a cookie.
const maxName = 512

const claimEmail, claimEmailVerified = "email", "email_verified"

// otherUsernameClaim is the advice that an error message gives if the configured OIDC claim cannot be used as a user name.
const otherUsernameClaim = "choose another claim with kubectl steading install --username-claim"

// Claims map an ID token to a user and groups. The fields have the same meanings and defaults as kube-apiserver's --oidc-* flags.
type Claims struct {
	// Username is the OIDC claim that contains the user's name. Default: sub.
	Username string
	// UsernamePrefix is prepended to user names; "-" means no prefix. Default: no prefix if Username is email, and otherwise the issuer
	// followed by "#".
	UsernamePrefix string
	// Groups is the claim with the user's groups. Default: none.
	Groups       string
	GroupsPrefix string
	// Required lists claims that must have these values.
	Required map[string]string
}

// fromUserInfo returns the OIDC claims that may be read from the UserInfo endpoint. If the ID token is passed to the API server, only the
// groups may come from UserInfo. The API server reads nothing but the token, so the claims that decide whether it accepts the token must be
// in the token.
func (c Claims) fromUserInfo(tokenGoesToAPIServer bool) []string {
	claims := []string{c.Groups}
	if !tokenGoesToAPIServer {
		claims = slices.AppendSeq(append(claims, c.Username, claimEmail), maps.Keys(c.Required))
	}
	return slices.DeleteFunc(claims, func(name string) bool { return name == "" })
}

func (c Claims) visitor(issuer string, claims map[string]any) (ticket.Visitor, error) {
	for _, name := range slices.Sorted(maps.Keys(c.Required)) {
		if have, _ := claims[name].(string); have != c.Required[name] {
			return ticket.Visitor{}, signinproto.RefusedError(fmt.Sprintf("your account's OIDC claim %s does not have the value that this platform requires", name))
		}
	}
	claim := cmp.Or(c.Username, "sub")
	name, _ := claims[claim].(string)
	verified, stated := claims[claimEmailVerified]
	trusted := !stated || verified == true
	who := ticket.Visitor{User: c.prefix(issuer) + name}
	switch {
	case name == "":
		return who, signinproto.RefusedError("the identity provider sent no claim " + claim + ": ask the platform's operator to check the scopes, or to " + otherUsernameClaim)
	case claim == claimEmail && !trusted:
		return who, signinproto.RefusedError("your email address is not verified: verify it at the identity provider, or ask the platform's operator to " + otherUsernameClaim)
	// Reject names that begin with "system:". A Tenant's owner may be a ServiceAccount, and an identity provider must not be able to issue
	// its name.
	case !printable(who.User), strings.HasPrefix(who.User, "system:"):
		return who, signinproto.RefusedError("your account's name cannot be used here")
	}
	if email, _ := claims[claimEmail].(string); trusted && printable(email) {
		who.Email = email
	}
	if c.Groups != "" {
		who.Groups = c.groups(claims[c.Groups])
	}
	return who, nil
}

func (c Claims) prefix(issuer string) string {
	switch {
	case c.UsernamePrefix == "-":
		return ""
	case c.UsernamePrefix == "" && c.Username != claimEmail:
		return issuer + "#"
	default:
		return c.UsernamePrefix
	}
}

// groups returns the prefixed group names in an OIDC claim, whose value is a list of strings or a single string.
func (c Claims) groups(claim any) []string {
	list, ok := claim.([]any)
	if !ok {
		list = []any{claim}
	}
	var groups []string
	for _, item := range list {
		if name, ok := item.(string); ok {
			groups = append(groups, c.GroupsPrefix+name)
		}
	}
	return groups
}

// printable reports whether a value can be passed to the app unchanged in an HTTP header.
func printable(value string) bool {
	return len(value) <= maxName && value == strings.TrimSpace(value) && !strings.ContainsFunc(value, unicode.IsControl)
}
