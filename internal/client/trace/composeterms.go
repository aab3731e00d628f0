package trace

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// composePhrases pairs each phrase about a claim's fields with the same phrase about a compose file's keys. A test checks that the platform's
// messages still contain the phrases.
var composePhrases = []string{
	"its ready check does not pass", "its health check does not pass",
	`correct its field "ready", or raise withinSeconds`, "correct its healthcheck, or raise its timeout (for a slow check) or start_period (for a slow start)",
	"correct spec.runtime.ready, or raise its withinSeconds", "correct its healthcheck, or raise its timeout (for a slow check) or start_period (for a slow start)",
	"its readiness check", "its healthcheck",
	"raise ready.timeoutSeconds", "raise healthcheck.timeout",
	`set "once: true" or "restart: OnFailure". If it is a shell, set "terminal: true". `,
	`set "x-steading: {once: true}" or "restart: on-failure". If it is a shell, set "tty: true"`,
	`The compose file equivalents are "x-steading: {once: true}", "restart: on-failure" and "tty: true"`, "",
	"Set the claim's command", "Set the service's entrypoint or command",
	"Raise the memory of service", "Raise the mem_limit of service",
	"request less in spec.services and spec.volumes", "request less in the compose file",
	"spec.runtime.home.size", "--home-size",
	"Raise the named field of spec.size. To run the default image with a smaller size, set spec.runtime to {}.",
	"Run up with a larger --cpu, --memory or --storage, or request less in the compose file.",
	"Lower the named field of spec.size", "Run up with a smaller --cpu, --memory or --storage",
	"Raise spec.size as the message suggests", "Raise the size as the message suggests",
	"add capacity to the cluster, or lower spec.size", "add capacity to the cluster, or lower --cpu or --memory",
	"Correct what the message names in spec.services", "Correct what the message names in the compose file",
}

// composeFields pairs the fields that messages combine with other words with their equivalents.
var composeFields = []string{
	"spec.size.cpu", "--cpu", "spec.size.memory", "--memory", "spec.size.storage", "--storage",
	"spec.volumes (", "the volumes (", "spec.services needs", "the services need",
}

var (
	composeTerms = strings.NewReplacer(slices.Concat(composePhrases, composeFields)...)
	// bothForms matches the advice that is given both for a claim and for a compose file. Its groups are the parts for the compose file.
	bothForms = regexp.MustCompile(`(set )"memory: \S+ for \S+ in spec\.services, or ("mem_limit: \S+)|spec\.size\.\w+ \((?:the plugin's )?(--\w+)\)`)
	// volumeAdvice matches admission's advice on how to need less storage.
	volumeAdvice = regexp.MustCompile(`The environment has \d+ volumes?, and a volume without a size takes .* for each new volume`)
)

// InUserTerms rewords a message about an environment, beginning with [WithoutInternalNames]. If the environment was created from a compose
// file, it also replaces the claim's fields, which the user has never seen, with the keys of that file and the flags of up.
func InUserTerms(claim client.Claim, message string) string {
	message = WithoutInternalNames(claim, message)
	e, ok := claim.(*steading.Environment)
	if !ok || e.Annotations[names.AnnotationProject] == "" || len(e.Spec.Services) == 0 {
		return message
	}
	message = volumeAdvice.ReplaceAllLiteralString(message, describeVolumes(e.Spec.Volumes))
	return composeTerms.Replace(bothForms.ReplaceAllString(message, "$1$2$3"))
}

// describeVolumes lists the volumes with their sizes, and explains how to make them smaller.
func describeVolumes(volumes []steading.Volume) string {
	var all []string
	for _, v := range volumes {
		name := v.Name
		if v.Synced {
			name = "the project directory"
		} else if name == names.MountsVolume {
			name = "the project directory's writable mounts"
		}
		all = append(all, name+" ("+string(cmp.Or(v.Size, steading.DefaultVolumeSize))+")")
	}
	return "The volumes are " + strings.Join(all, ", ") + `. To need less storage, set "x-steading: {size: 500Mi}" on each new volume of the compose file, ` +
		"or at its top level for the project directory. For a new environment, you can also pass --home-size 500Mi"
}
