package names

import (
	"regexp"
	"strings"
)

// Variables that contain the first URL of an environment. [AddressVariable] names the variables of each exposed service.
const (
	// VariableURL contains the scheme, the hostname and any port, without a trailing slash.
	VariableURL = "STEADING_URL"
	// VariableHostname contains only the hostname.
	VariableHostname = "STEADING_HOSTNAME"
)

// AddressVariable returns the name of the [VariableURL] or [VariableHostname] variable of an exposed service, such as STEADING_URL_MY_API
// for my-api.
func AddressVariable(variable, service string) string {
	return variable + "_" + strings.ToUpper(strings.ReplaceAll(service, "-", "_"))
}

// AddressReference returns the syntax by which a claim's variables, commands and files refer to a URL or hostname variable.
func AddressReference(variable string) string { return "$(" + variable + ")" }

var addressReference = regexp.MustCompile(`[$][(](STEADING_(?:URL|HOSTNAME)(?:_[A-Z0-9_]+)?)[)]`)

// AddressesIn returns the names of the variables that text refers to with the syntax of [AddressReference].
func AddressesIn(text string) (variables []string) {
	for _, match := range addressReference.FindAllStringSubmatch(text, -1) {
		variables = append(variables, match[1])
	}
	return variables
}

// Addresses names the ConfigMap, in an environment's namespace, from which containers read the URL and hostname variables.
func Addresses(tenant string) string { return Release(tenant) + "-addresses" }
