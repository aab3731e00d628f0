package names

import (
	"crypto/sha256"
	"encoding/base32"
	"strings"
)

// A flat hostname has a single label below its zone, so that one certificate serves all environments: web--acme-shop.<zone>. The
// environment's part never contains two consecutive hyphens, so the last such pair marks the end of the service's part.
const flatSeparator = "--"

// Lengths in a flat host's label.
const (
	longestLabel       = 63
	longestEnvironment = 40
	// A part that is too long ends in a digest. An environment's digest has 80 bits, so that no tenant can find a name that collides with
	// another tenant's.
	environmentDigest, serviceDigest = 16, 6
)

// FlatHost returns the hostname of an exposed service in a zone that has a wildcard certificate.
func FlatHost(service, tenant, environment, zone string) string {
	own := flatPart(Environment(tenant, environment))
	// Also rewrite a label that would begin with xn--, because browsers read it as an internationalized domain name.
	if room := longestLabel - len(flatSeparator) - len(own); len(service) > room || strings.HasPrefix(service+flatSeparator, "xn--") {
		service = shortened(service, room, serviceDigest)
	}
	return service + flatSeparator + own + "." + zone
}

// FlatHostSuffix returns the suffix of all flat hostnames of an environment.
func FlatHostSuffix(tenant, environment, zone string) string {
	return flatSeparator + flatPart(Environment(tenant, environment)) + "." + zone
}

// IsFlatHostOf reports whether host can be a flat hostname of the given environment. environment is a name that [Environment] returns.
func IsFlatHostOf(host, environment string) bool {
	label, _, _ := strings.Cut(host, ".")
	return strings.HasSuffix(label, flatSeparator+flatPart(environment))
}

// flatPart returns the environment's part of a flat hostname, shortened if it is too long. A shortened part contains no hyphen, and an
// unshortened part always has a hyphen after the tenant's name, so the two forms never collide.
func flatPart(environment string) string {
	if len(environment) <= longestEnvironment {
		return environment
	}
	return shortened(environment, longestEnvironment, environmentDigest)
}

// shortened returns the beginning of a name without its hyphens, followed by a digest of the whole name. The parameter "most" is the
// maximum length of the result, and "digest" is the length of the digest.
func shortened(name string, most, digest int) string {
	sum := sha256.Sum256([]byte(name))
	plain := strings.ReplaceAll(name, "-", "")
	return plain[:min(len(plain), most-digest)] + strings.ToLower(base32.StdEncoding.EncodeToString(sum[:]))[:digest]
}
