// Package datagaps describes the gaps of a completed restore: the data that it has not loaded, and the databases that do not work with their
// restored files. provider-backup and the clients share its rules for when a gap is resolved. It does no I/O.
package datagaps

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases"
)

// Reasons of the omissions of a restore.
const (
	// NoSuchStore is for data in the backup for which the environment has no volume or database.
	NoSuchStore = "NoSuchStore"
	// NotNeeded replaces NoSuchStore in a copy that has removed the data's service or mount, and for a store that had no volume.
	NotNeeded = "NotNeeded"
	// NotInBackup is for data that a copy needs, and that its backup does not have.
	NotInBackup = "NotInBackup"
	// OtherHostname is for the files of a server that does not find its data under the hostname that it has in a copy.
	OtherHostname = "OtherHostname"
	// NoVolume is for data that was loaded into a server that loses it at its next stop.
	NoVolume = "NoVolume"
	// KeptOnHome is for data that a refresh does not replace.
	KeptOnHome = "KeptOnHome"
	// DumpDoesNotFit is for a dump that was written by another product, in a format that the environment's server cannot read.
	DumpDoesNotFit = "DumpDoesNotFit"
	// SnapshotIgnored is for the files of a Redis or Valkey server that the environment's server does not read.
	SnapshotIgnored = "SnapshotIgnored"
)

const separator, dataPrefix = "; ", "the data of "

// IsGap reports whether an omission is data that the environment should have received. That is not the case for the data that a restore
// omits by design, such as an external bucket or a store without a volume.
func IsGap(o runtimev1.Omission) bool {
	return slices.Contains([]string{NoSuchStore, NotInBackup, OtherHostname, KeptOnHome, DumpDoesNotFit, SnapshotIgnored}, o.Reason)
}

// Has reports whether a restore has gaps.
func Has(p backupv1.Progress) bool {
	return len(p.FailedChecks) > 0 || slices.ContainsFunc(p.NotIncluded, IsGap)
}

// Result returns the reason and the message of a completed restore. source describes the backup, and must not contain a semicolon.
func Result(source string, p backupv1.Progress) (xpv2.ConditionReason, string) {
	parts := []string{source}
	for _, o := range p.NotIncluded {
		if o.Reason == NoVolume {
			parts = append(parts, o.Name+" "+strings.TrimPrefix(o.Message, "it "))
		} else {
			parts = append(parts, o.Name+" is not restored: "+o.Message)
		}
	}
	message := strings.Join(slices.Concat(parts, p.Notes), separator)
	switch {
	case slices.ContainsFunc(p.NotIncluded, IsGap):
		return steading.ReasonPartiallyRestored, message
	case len(p.FailedChecks) > 0:
		return steading.ReasonDataCheckFailed, message
	default:
		return steading.ReasonRestored, message
	}
}

// Reevaluated returns the result of a completed restore with the reason and the message for its current omissions and checks.
func Reevaluated(p backupv1.Progress) backupv1.Progress {
	source, _, _ := strings.Cut(p.Message, separator)
	p.Reason, p.Message = Result(source, p)
	return p
}

// Of returns the message about the gaps of an environment that was created from a backup. It returns "" if there are none.
func Of(e *steading.Environment) string {
	restored := e.Status.GetCondition(steading.ConditionRestored)
	if restored.Reason != steading.ReasonPartiallyRestored && restored.Reason != steading.ReasonDataCheckFailed {
		return ""
	}
	return restored.Message
}

// Lines splits the message of a restore into lines for display.
func Lines(message string) []string {
	if message == "" {
		return nil
	}
	return strings.Split(message, separator)
}

// DataOf returns the name of the omission for a container's data in a directory.
func DataOf(container, dir string) string { return dataPrefix + container + " in " + dir }

var loginVariable = regexp.MustCompile(`PASS|USER|AUTH`)

// IsLoginVariable reports whether a variable's name suggests a database's user or password.
func IsLoginVariable(name string) bool { return loginVariable.MatchString(name) }

// Settings returns a digest of the parts of a spec that determine whether a store's server starts and accepts its password.
func Settings(spec steading.EnvironmentSpec, store runtimev1.StoreReference) string {
	var settings any
	if c, ok := containerOf(spec, store); ok {
		_, tag := databases.NameAndTag(c.Image)
		logins := slices.DeleteFunc(slices.Clone(c.Env), func(v steading.ServiceVariable) bool { return !IsLoginVariable(v.Name) })
		settings = steading.Service{Name: c.Name, Image: tag, Command: c.Command, Args: c.Args, Env: logins, Files: c.Files}
	}
	for _, c := range spec.Components {
		if c.Name == store.Component {
			settings = c
		}
	}
	text, _ := json.Marshal(settings) //nolint:errchkjson // An API type always encodes as JSON.
	return fmt.Sprintf("%.6x", sha256.Sum256(text))
}

// OwnerOf returns the name of the component or container that declares a store. It returns "" for a volume of the containers.
func OwnerOf(spec steading.EnvironmentSpec, store runtimev1.StoreReference) string {
	if store.Component != names.RuntimeContainer {
		return store.Component
	}
	c, _ := containerOf(spec, store)
	return c.Name
}

// containerOf returns the runtime or the service that declares a store.
func containerOf(spec steading.EnvironmentSpec, store runtimev1.StoreReference) (steading.Container, bool) {
	for _, c := range spec.Containers() {
		declares := slices.ContainsFunc(c.Stores, func(s steading.Store) bool { return names.ServiceStore(c.Name, s.Name) == store.Name })
		if declares && store.Component == names.RuntimeContainer {
			return c, true
		}
	}
	return steading.Container{}, false
}
