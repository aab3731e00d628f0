package definitions

import (
	"fmt"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Finding is the result of comparing one kind with its served definition. The kind is current if it is served and nothing is missing.
type Finding struct {
	Kind
	// Missing lists the parts that the served schema does not accept. See [Kind.Missing].
	Missing []string
	// Absent is true if the API server does not serve the kind.
	Absent bool
}

// Current reports whether the served definition accepts everything that this build writes.
func (f Finding) Current() bool { return len(f.Missing) == 0 && !f.Absent }

// Find compares the kind with its definition on an API server. served is nil if there is no such definition.
func (k Kind) Find(served *extv1.CustomResourceDefinition) Finding {
	if served == nil || served.DeletionTimestamp != nil || !established(served) {
		return Finding{Kind: k, Absent: true}
	}
	for _, v := range served.Spec.Versions {
		if v.Name == k.Version && v.Served {
			return Finding{Kind: k, Missing: k.Missing(schemaOf(v))}
		}
	}
	return Finding{Kind: k, Missing: []string{"version " + k.Version}}
}

func established(crd *extv1.CustomResourceDefinition) bool {
	return slices.ContainsFunc(crd.Status.Conditions, func(c extv1.CustomResourceDefinitionCondition) bool {
		return c.Type == extv1.Established && c.Status == extv1.ConditionTrue
	})
}

func schemaOf(v extv1.CustomResourceDefinitionVersion) extv1.JSONSchemaProps {
	if v.Schema == nil || v.Schema.OpenAPIV3Schema == nil {
		return extv1.JSONSchemaProps{}
	}
	return *v.Schema.OpenAPIV3Schema
}

// A Verdict is the result of checking all kinds that a component writes. The zero value means that the component may write.
type Verdict struct {
	// Reason of the condition DefinitionsCurrent. It is empty if the component may write.
	Reason xpv2.ConditionReason
	// Message names the affected kinds and fields, and the remedy.
	Message string
}

// Holds reports whether writes are blocked.
func (v Verdict) Holds() bool { return v.Reason != "" }

// Condition returns the result as a DefinitionsCurrent condition.
func (v Verdict) Condition() xpv2.Condition {
	if !v.Holds() {
		return xpv2.Condition{Type: steading.ConditionDefinitionsCurrent, Status: "True", Reason: steading.ReasonCurrent}
	}
	return xpv2.Condition{Type: steading.ConditionDefinitionsCurrent, Status: "False", Reason: v.Reason, Message: v.Message}
}

// Judge combines the findings into one result, whose message names the given software. Outdated definitions are reported in preference to
// absent ones, because only outdated definitions cause data loss.
func Judge(software string, found ...Finding) Verdict {
	var older, absent []string
	for _, f := range group(found) {
		switch {
		case f.finding.Absent:
			absent = append(absent, fmt.Sprintf("the API server does not serve %s: %s", f.kinds(), f.finding.remedy(software)))
		case len(f.finding.Missing) > 0:
			older = append(older, fmt.Sprintf("the definition of %s is older than %s and would lose %s: %s", f.kinds(), software, some(f.finding.Missing, fewFields), f.finding.remedy(software)))
		}
	}
	switch {
	case len(older) > 0:
		return Verdict{steading.ReasonDefinitionsOutdated, some(older, fewKinds)}
	case len(absent) > 0:
		return Verdict{steading.ReasonDefinitionsNotReady, some(absent, fewKinds)}
	default:
		return Verdict{}
	}
}

// The maximum numbers of fields and kinds that a message lists.
const (
	fewFields = 4
	fewKinds  = 2
)

// grouped holds one finding and the kinds that share it, so that a claim and its composite are reported together.
type grouped struct {
	names   []string
	finding Finding
}

func (g grouped) kinds() string { return strings.Join(g.names, " and ") }

func group(found []Finding) []grouped {
	var all []grouped
	for _, f := range found {
		i := slices.IndexFunc(all, func(g grouped) bool {
			return f.XRD != "" && g.finding.XRD == f.XRD && g.finding.Absent == f.Absent && slices.Equal(g.finding.Missing, f.Missing)
		})
		if i < 0 {
			all = append(all, grouped{finding: f})
			i = len(all) - 1
		}
		all[i].names = append(all[i].names, f.Kind.Kind)
	}
	return all
}

// remedy returns the instruction that resolves the finding.
func (f Finding) remedy(software string) string {
	action := "update"
	if f.Absent {
		action = "install"
	}
	if f.XRD != "" {
		return fmt.Sprintf("%s package configuration-steading, or XRD %s; use the same version as the running %s", action, f.XRD, software)
	}
	provider, _, _ := strings.Cut(f.Group, ".")
	return fmt.Sprintf("%s package provider-%s, or CustomResourceDefinition %s; use the same version as the running %s", action, provider, f.Definition, software)
}

func some(all []string, few int) string {
	sep := ", "
	if few == fewKinds {
		sep = "; "
	}
	if len(all) <= few {
		return strings.Join(all, sep)
	}
	return fmt.Sprintf("%s and %d more", strings.Join(all[:few], sep), len(all)-few)
}
