package trace

import (
	"cmp"
	"regexp"
	"strings"
	"sync"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/docs"
)

// help holds the documentation's entry for a condition reason. Do is the advice on what to do.
type help struct {
	Do         string               `json:"do"`
	Means      string               `json:"means"`
	Conditions []xpv2.ConditionType `json:"conditions"`
}

var manual = sync.OnceValue(func() (entries map[string]help) {
	utilruntime.Must(yaml.Unmarshal(docs.Reasons, &entries))
	return entries
})

// emptied matches the error for a field that was changed to {}. Crossplane propagates a claim with server-side apply, which turns such an
// object into null.
var emptied = regexp.MustCompile(`(spec[.\w]+): Invalid value: "null"`)

// adviceForSync returns advice for an error that Crossplane reported while propagating a claim, or "" if there is none.
func adviceForSync(message string) string {
	if found := emptied.FindStringSubmatch(message); found != nil {
		return "Kubernetes cannot change " + found[1] + " to {}. Keep at least one of its fields, even if you set it to the default value."
	}
	return ""
}

// sameRemedy maps the reasons that pods and services report to the condition reason that has their remedy.
var sameRemedy = map[string]xpv2.ConditionReason{
	"CrashLoopBackOff": steading.ReasonContainerCrashing, "Error": steading.ReasonContainerCrashing,
	string(steading.ServiceFailed): steading.ReasonContainerCrashing, "ErrImagePull": steading.ReasonImagePull, "ImagePullBackOff": steading.ReasonImagePull,
}

// adviceFor returns the remedy for a cause as plain text, or "" if there is none. The remedies of all condition reasons are in
// docs/reasons.yaml.
func adviceFor(cause *Cause, s Summary) string {
	subject := subjectOf(cause, s)
	switch {
	case cause.Reason == "OOMKilled" && subject.Service != "":
		return "Raise the memory of service " + subject.Service + ", or spec.size.memory."
	case cause.Reason == "OOMKilled":
		return "Raise spec.size.memory."
	case cause.Reason == string(steading.ServiceFailed) && subject.Service == "": // Other parts than services also have this reason.
		return ""
	}
	return remedyOf(cmp.Or(string(sameRemedy[cause.Reason]), cause.Reason), subject)
}

// remedyOf returns the manual's remedy for a condition reason as plain text.
func remedyOf(reason string, subject docs.Subject) string {
	return strings.ReplaceAll(subject.Expand(manual()[reason].Do), "`", "")
}

// subjectOf returns the container that is the cause. The log of a failed version is kept for a whole release, so a rollback names no
// service.
func subjectOf(cause *Cause, s Summary) docs.Subject {
	environment := s.Tenant + "/" + s.Name
	if service := cause.Service(); service != "" && cause.Reason != string(steading.ReasonRolledBack) {
		return docs.Subject{LogArguments: environment + " " + service, Service: service}
	}
	return docs.Subject{LogArguments: environment + componentFlag(cause.Path)}
}
