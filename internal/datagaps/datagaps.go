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
	// NoVolume is for data that was loaded into a server that loses it at its next stop.
	NoVolume = "NoVolume"
	// KeptOnHome is for data that a refresh does not replace.
	KeptOnHome = "KeptOnHome"
	// DumpDoesNotFit is for a dump that was written by another product, in a format that the environment's server cannot read.
	DumpDoesNotFit = "DumpDoesNotFit"
	// SnapshotIgnored is for the files of a Redis or Valkey server that the environment's server does not read.
	SnapshotIgnored = "SnapshotIgnored"
)

const separator = "; "

// Has reports whether a restore has gaps.
func Has(p backupv1.Progress) bool { return len(p.NotIncluded)+len(p.FailedChecks) > 0 }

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
	case len(p.NotIncluded) > 0:
		return steading.ReasonPartiallyRestored, message
	case len(p.FailedChecks) > 0:
		return steading.ReasonDataCheckFailed, message
	default:
		return steading.ReasonRestored, message
	}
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
func DataOf(container, dir string) string { return "the data of " + container + " in " + dir }

// loginVariable matches the names of the variables that hold a database's user or password.
var loginVariable = regexp.MustCompile(`PASS|USER|AUTH`)

// Settings returns a digest of the parts of a spec that determine whether a store's server starts and accepts its password.
func Settings(spec steading.EnvironmentSpec, store runtimev1.StoreReference) string {
	var settings any
	if c, ok := containerOf(spec, store); ok {
		_, tag := databases.NameAndTag(c.Image)
		logins := slices.DeleteFunc(slices.Clone(c.Env), func(v steading.ServiceVariable) bool { return !loginVariable.MatchString(v.Name) })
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
