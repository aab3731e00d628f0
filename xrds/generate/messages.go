package main

import (
	"fmt"
	"strconv"
	"strings"

	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// quantityPattern is the pattern that controller-gen generates for every resource.Quantity.
const quantityPattern = `^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$`

const objectName = "write a name of lower-case letters, digits, hyphens and dots, with a letter or digit at both ends and without a namespace"

// messages maps each pattern to a readable description of the values that it accepts.
var messages = map[string]string{
	quantityPattern:                      "write a number and its unit without a space or a trailing B, such as 2, 500m, 512Mi or 4Gi; units are case-sensitive",
	`^([0-9]{1,5}(h|m|s|ms)){1,4}$`:      "write a duration in hours, minutes or seconds, such as 5m, or 0s for no limit",
	`^/`:                                 "write an absolute path, such as /home/node/app",
	`^[-._a-zA-Z0-9]+$`:                  "write a key of letters, digits, hyphens, underscores and dots",
	`^[A-Za-z0-9_][A-Za-z0-9._+-]*$`:     "write one exact version, such as 1.2.0, not a range",
	`^[A-Za-z0-9_][A-Za-z0-9._-]*$`:      "write only the image's tag, such as 1.4.2: letters, digits, dots, hyphens and underscores",
	`^[A-Za-z0-9_][A-Za-z0-9_./+@#=-]*$`: "write a branch, tag or commit, such as main or refs/pull/7/head",
	`^[A-Za-z_][A-Za-z0-9_.-]*$`:         "write only the variable's name, such as LOG_LEVEL, which may not begin with a digit",
	`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`:    "write a name of lower-case letters, digits and hyphens, with a letter or digit at both ends",
	`^[a-z]([-a-z0-9]*[a-z0-9])?$`:       "write a name of lower-case letters, digits and hyphens, which begins with a letter and does not end in a hyphen",
	`^[a-z0-9]+(-[a-z0-9]+)*$`:           "write lower-case letters and digits, with single hyphens between them, such as pr-7",
	`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`:   objectName,

	`^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`:       objectName,
	`^[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*(/[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*)*$`: "write the chart's name in lower case, such as postgres, without oci://, repository or version",

	`^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$`: "write a number and its unit without a space or a trailing B, such as 512Mi or 4Gi",
	`^[0-9]{1,6}([.][0-9]{1,3}|m)?$`:           "write cores or millicores, such as 2, '0.5' or 500m",
	`^(/[^/:\x00-\x1f]+)+$`:                    "write an absolute path without a colon or a trailing slash, such as /var/lib/data",
	`^[-._A-Za-z0-9]+$`:                        "write a key of letters, digits, hyphens, underscores and dots",
	`^[A-Za-z0-9][A-Za-z0-9_.-]*$`:             "write a name of letters, digits, hyphens, underscores and dots, which begins with a letter or digit",
	`^[A-Za-z0-9_][A-Za-z0-9_.-]*$`:            "write a hostname of letters, digits, hyphens, underscores and dots",

	`^[^:\s]+$`:                "write a username without colons or spaces, such as x-access-token",
	`^[A-Za-z][-A-Za-z0-9_]*$`: "write only the header's name, such as x-api-key",
	`^[A-Za-z_][A-Za-z0-9_]*$`: "write only the variable's name, such as API_KEY, which may not begin with a digit",

	`^/$|^(/[.]?[-A-Za-z0-9_~@][-A-Za-z0-9_~@.]*)+$`:          "write a path of letters, digits and -._~@ without a trailing slash or a wildcard, such as /api/hooks",
	`^[a-z]([-a-z0-9]{0,61}[a-z0-9])?(:[a-z0-9][-a-z0-9]*)?$`: "write a service's name, alone or with a port: api, api:8080 or api:http",

	`^([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*)(:([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*))?$`: "write a user name or UID, optionally followed by a colon and a group name or GID, such as postgres or 1000:1000",
}

// explain converts every pattern in a schema to a rule with a message, because the API server reports a pattern mismatch by printing the
// regular expression. A pattern that has no message is an error.
func explain(path string, s *extv1.JSONSchemaProps) error {
	if s.Pattern != "" {
		message, ok := messages[s.Pattern]
		if !ok {
			return fmt.Errorf("%s has the pattern %s: add a message for it to xrds/generate/messages.go", path, s.Pattern)
		}
		matches := ".matches(" + strconv.Quote(s.Pattern) + ")"
		if s.XIntOrString {
			// A schema cannot accept both fractional numbers and strings, so advise the user to quote a fraction.
			advise(s, extv1.JSONSchemaProps{MultipleOf: new(1.0)}, "a whole number, or a fraction in quotes: '0.5'")
		}
		switch {
		// Use a CEL rule for quantities, except below spec.builds. Each such rule uses a tenth of a schema's CEL cost budget, and the rules
		// for the Tenant's spec.quota have exhausted that budget.
		case s.Pattern == quantityPattern && !strings.HasPrefix(path, "spec.builds."):
			s.XValidations = append(s.XValidations, extv1.ValidationRule{Rule: "string(self)" + matches, Message: message})
		case s.XIntOrString:
			// Use advice instead of a CEL rule. Kubernetes 1.34 cannot bound the cost of a rule for an int-or-string value, and therefore
			// rejects such a rule inside a list.
			advise(s, extv1.JSONSchemaProps{Pattern: s.Pattern}, message)
		case strings.HasPrefix(path, "spec.services[].") && strings.Contains(path, "[].from."):
			// A rule's cost is multiplied by the maximum number of services, and of their variables or files. CEL rules for these references
			// would exceed the schema's cost budget.
			advise(s, extv1.JSONSchemaProps{Pattern: s.Pattern}, message)
		default:
			s.XValidations = append(s.XValidations, extv1.ValidationRule{Rule: "self" + matches, Message: message})
		}
		s.Pattern = ""
	}
	if s.Format == "date-time" {
		const shortest = "2027-01-31T18:00:00Z"
		advise(s, extv1.JSONSchemaProps{MinLength: new(int64(len(shortest)))}, "a date with time and zone: "+shortest)
	}
	for name, p := range s.Properties {
		if err := explain(path+"."+name, &p); err != nil {
			return err
		}
		s.Properties[name] = p
	}
	if s.Items != nil && s.Items.Schema != nil {
		return explain(path+"[]", s.Items.Schema)
	}
	return nil
}

// advise adds advice to the validation error for a value of the wrong type or format, for which no CEL rule runs. It adds an anyOf with
// two alternatives: the given schema of valid values, and an enum whose only value is the advice. An invalid value fails both, and the API
// server then prints the enum.
func advise(s *extv1.JSONSchemaProps, valid extv1.JSONSchemaProps, advice string) {
	printed := extv1.JSONSchemaProps{Enum: []extv1.JSON{{Raw: []byte(strconv.Quote(advice))}}}
	s.AllOf = append(s.AllOf, extv1.JSONSchemaProps{AnyOf: []extv1.JSONSchemaProps{printed, valid}})
}
