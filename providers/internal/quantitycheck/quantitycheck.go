// Package quantitycheck checks the quantities in objects that tenants wrote, before anything parses them.
package quantitycheck

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
)

// boundless matches quantities that would exhaust memory and time. Comparing 1e999999999, or parsing 1e-999999999, builds a
// number of a billion digits.
var boundless = regexp.MustCompile(`^[-+]?[0-9.]+[eE][-+]?[0-9]{3,}$|^[-+]?[0-9.]{65,}`)

// fields names the fields of Kubernetes and KubeVirt objects that hold a quantity or a map of quantities.
var fields = map[string]bool{
	"limits": true, "requests": true, "overhead": true, "capacity": true, "hard": true, "sizeLimit": true, "divisor": true,
	"default": true, "defaultRequest": true, "max": true, "min": true, "maxLimitRequestRatio": true,
	"target": true, "guest": true, "maxGuest": true,
}

// Check rejects an object with a quantity so large or small that arithmetic on it would stall the process. It takes decoded JSON. Call it
// before converting to a typed object, because the conversion itself can stall.
func Check(obj any) error { return check("", obj, false) }

func check(path string, v any, amount bool) error {
	switch v := v.(type) {
	case map[string]any:
		for _, k := range slices.Sorted(maps.Keys(v)) {
			if err := check(join(path, k), v[k], amount || fields[k]); err != nil {
				return err
			}
		}
	case []any:
		for i, e := range v {
			if err := check(fmt.Sprintf("%s[%d]", path, i), e, amount); err != nil {
				return err
			}
		}
	case string:
		if v = strings.TrimSpace(v); amount && boundless.MatchString(v) {
			return fmt.Errorf("%s is too large or too small: write a number and a unit, such as 500m or 2Gi", path)
		}
	}
	return nil
}

// Invalid returns the path of the first malformed quantity in obj, or "". The typed decoder's error does not give the path.
func Invalid(obj any) string { return invalid("", obj, false) }

func invalid(path string, v any, amount bool) string {
	switch v := v.(type) {
	case map[string]any:
		for _, k := range slices.Sorted(maps.Keys(v)) {
			if at := invalid(join(path, k), v[k], amount || fields[k]); at != "" {
				return at
			}
		}
	case []any:
		for i, e := range v {
			if at := invalid(fmt.Sprintf("%s[%d]", path, i), e, amount); at != "" {
				return at
			}
		}
	case string:
		if _, err := resource.ParseQuantity(v); amount && err != nil {
			return path
		}
	}
	return ""
}

func join(path, field string) string {
	if path == "" {
		return field
	}
	return path + "." + field
}
