// Package generatedsecrets defines how a claim refers to a secret that the platform generates once for the environment, and the formats of
// the values.
//
// A reference has the form $(STEADING_SECRET_NAME). provider-runtime stores the values, and replaces the references when it deploys.
package generatedsecrets

import (
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const (
	// Prefix begins the variable name of each generated secret.
	Prefix = "STEADING_SECRET_"
	// VariablePattern is the regular expression for a variable name.
	VariablePattern = Prefix + `\w+`
	// ReferencePattern is the regular expression for a reference.
	ReferencePattern = `\$\(` + VariablePattern + `\)`
)

var reference = regexp.MustCompile(ReferencePattern)

// Reference returns the text by which a claim refers to a variable.
func Reference(variable string) string { return "$(" + variable + ")" }

// IsVariable reports whether name is the variable name of a generated secret.
func IsVariable(name string) bool { return slices.Equal(In(Reference(name)), []string{name}) }

// In returns the variables that the texts refer to, sorted and without duplicates.
func In(texts ...string) (variables []string) {
	for _, text := range texts {
		for _, match := range reference.FindAllString(text, -1) {
			variables = append(variables, strings.Trim(match, "$()"))
		}
	}
	slices.Sort(variables)
	return slices.Compact(variables)
}

// InFields is like [In] for all strings in the given API objects.
func InFields(objects ...any) []string {
	text, _ := json.Marshal(objects) //nolint:errchkjson // An API type always encodes as JSON.
	return In(string(text))
}

// InContainer is like [In] for the fields of a container in which references are replaced.
func InContainer(c steading.Container) []string {
	return InFields(c.Env, c.Command, c.Args, c.Ready, c.Files, c.PostStart, c.PreStop)
}

// InData is like [In] for the data of Secrets.
func InData(all ...map[string][]byte) []string {
	var texts []string
	for _, data := range all {
		for _, value := range data {
			texts = append(texts, string(value))
		}
	}
	return In(texts...)
}

// Values holds generated secrets by variable name. No value needs escaping in JSON or in a shell command.
type Values map[string][]byte

// Generate returns a new random value for a variable.
func Generate(variable string) []byte {
	random := make([]byte, 32)
	_, _ = rand.Read(random) // Read never fails.
	return encode(variable, random)
}

// Samples returns fixed values in the variables' formats, to render a chart before the real values exist.
func Samples(variables []string) Values {
	v := Values{}
	for _, variable := range variables {
		v[variable] = encode(variable, bytes.Repeat([]byte{0xab}, 32))
	}
	return v
}

// encode formats 32 bytes as the variable's suffix requests.
func encode(variable string, random []byte) []byte {
	switch {
	case strings.HasSuffix(variable, "_BASE64"):
		return base64.StdEncoding.AppendEncode(nil, random)
	case strings.HasSuffix(variable, "_HEX64"):
		return hex.AppendEncode(nil, random)
	default:
		return hex.AppendEncode(nil, random[:16])
	}
}

// valueFormats matches a word in one of the formats of [encode], or a digest.
var valueFormats = regexp.MustCompile(`[A-Za-z0-9+/]{43}=|\b(sha256:)?([0-9a-f]{32}){1,2}\b`)

// Mask hides every word that could be a generated secret, for a caller that publishes an application's output and does not have the values.
func Mask(text string) string {
	return valueFormats.ReplaceAllStringFunc(text, func(word string) string {
		if strings.HasPrefix(word, "sha256:") {
			return word
		}
		return "***"
	})
}

// Variables returns the sorted variable names.
func (v Values) Variables() []string { return slices.Sorted(maps.Keys(v)) }

// Missing returns those of the variables that have no value.
func (v Values) Missing(variables []string) []string {
	return slices.DeleteFunc(slices.Clone(variables), func(variable string) bool { return len(v[variable]) > 0 })
}

// Resolve replaces the references in text. A reference to a variable without a value is left unchanged.
func (v Values) Resolve(text string) string {
	return reference.ReplaceAllStringFunc(text, func(match string) string {
		if value := v[strings.Trim(match, "$()")]; len(value) > 0 {
			return string(value)
		}
		return match
	})
}

// ResolveData returns a copy of a Secret's data in which the references are replaced. The copy is never nil.
func (v Values) ResolveData(data map[string][]byte) map[string][]byte {
	resolved := make(map[string][]byte, len(data))
	for key, value := range data {
		resolved[key] = []byte(v.Resolve(string(value)))
	}
	return resolved
}
