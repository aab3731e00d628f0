package imagevolumes

import (
	"encoding/json"
	"regexp"
)

var agentVersion = regexp.MustCompile(`^` + regexp.QuoteMeta(AgentFolder) + `/[0-9]+-[0-9a-f]{8}$`)

// Container is the name of the init container that runs [Prepare].
const Container = "prepare"

// A Report is the result of [Prepare]. provider-runtime reads it from the init container's termination message.
type Report struct {
	// Missing are VOLUMEs that the pod does not mount. Nothing was prepared, and the runtime must not start.
	Missing []string `json:"missingVolumes,omitempty"`
	// NotKept is a message about files that are lost on a stop or are not mounted, with the remedy.
	NotKept string `json:"notKept,omitempty"`
	// Outdated is a message about directories that could not be updated, because their volume rejects writes. The next start retries.
	Outdated string `json:"outdated,omitempty"`
	// Agent is the directory of the volume that contains the agent. If it is empty, the next pod must provide the agent itself.
	Agent string `json:"agent,omitempty"`
	// Filled are the volumes for which the image has files.
	Filled []string `json:"filled,omitempty"`
}

// ParseReport reads a termination message. It returns false for any other text, such as an error.
func ParseReport(message string) (Report, bool) {
	var r Report
	if json.Unmarshal([]byte(message), &r) != nil {
		return Report{}, false
	}
	r.Missing = Clean(r.Missing)
	if !agentVersion.MatchString(r.Agent) {
		r.Agent = ""
	}
	return r, true
}
