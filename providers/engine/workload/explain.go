package workload

import (
	"fmt"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
)

// messageTerms holds the field names and hints for a workload's messages. They refer to the Environment if there is one, and otherwise to the
// Workload.
type messageTerms struct{ fields, memory, address, login, log string }

func termsFor(w *v1alpha1.Workload) messageTerms {
	of := w.Spec.ForProvider.Environment
	if of == nil {
		return messageTerms{
			fields: "spec.forProvider.", memory: "spec.forProvider.resources.memory", address: "the EngineNode's address",
			login: "spec.forProvider.pullSecrets", log: logOf(w),
		}
	}
	return messageTerms{
		fields: "spec.runtime.", memory: "spec.size.memory", address: "the Context's spec.machine.address",
		login: "the Tenant's spec.registry.pullSecretRef", log: "see kubectl steading logs " + of.Identity.Tenant + "/" + of.Identity.Environment,
	}
}

// logOf returns a hint on where to find the log of a Workload without an environment. The relay does not serve the logs of runners.
func logOf(w *v1alpha1.Workload) string {
	if w.Namespace != names.SystemNamespace {
		return "see the container's log on the node"
	}
	return "see kubectl steading logs workload/" + w.Name
}

func (s messageTerms) field(name string) string { return s.fields + name }

// afterExit returns the remedy for a container that keeps exiting.
func (s messageTerms) afterExit(have engine.Workload) string {
	switch {
	case have.OutOfMemory:
		return "raise " + s.memory + ", or " + s.log
	case have.ExitCode == 127: // A shell or the init did not find the command.
		return "check that the image contains the executable named in " + s.field("command") + ", and " + s.log
	default:
		return s.log
	}
}

// An advice holds a message with a cause and its remedy, for errors whose text contains one of the phrases. The text is matched because
// most Docker errors have no type.
type advice struct {
	phrases []string
	text    string
}

func (s messageTerms) onFullDisk() advice {
	return advice{[]string{"no space left on device"}, "the machine's disk is full: ask the machine's owner to free disk space"}
}

func (s messageTerms) onSteps() []advice {
	return []advice{
		s.onFullDisk(),
		{
			[]string{"non-overlapping IPv4 address pool", "address pools have been fully subnetted"},
			"docker has run out of subnets on the machine: ask the machine's owner to set default-address-pools in daemon.json",
		},
		{
			[]string{"cannot assign requested address"},
			"the machine does not have " + s.address + ": change that field to one of the machine's IP addresses",
		},
		{
			[]string{"port is already allocated", "address already in use"},
			"another process on the machine is using a published port: stop that process, or remove all published ports and then add them again",
		},
		{
			[]string{"executable file not found", `exec: "`, "cannot execute", "No command specified", "no command specified", "names no command"},
			"the container's command cannot run: specify one of the image's executables in " + s.field("command"),
		},
		{[]string{"exec format error"}, "the image is not built for the machine's CPU architecture: specify another image in " + s.field("image")},
		{
			[]string{"unable to find user", "unable to find group"},
			"the container's user is not in the image's /etc/passwd: use a numeric user ID",
		},
		{
			[]string{"memory.limit_in_bytes", "memory.memsw.limit_in_bytes", "unable to set memory limit"},
			"the container uses more memory than its new limit: free some memory, stop the container first, or raise " + s.memory,
		},
		{
			[]string{"error setting rlimit"},
			"docker cannot set the container's open file limit to 65,535: ask the machine's owner to raise LimitNOFILE of containerd",
		},
	}
}

func (s messageTerms) onPulls() []advice {
	return []advice{
		s.onFullDisk(),
		{[]string{"toomanyrequests", "answers 429"}, "the registry is rate-limiting the machine's pulls: wait, or add registry credentials to " + s.login},
		{
			[]string{"unauthorized", "denied", "no basic auth credentials", "answers 401", "answers 403"},
			"the registry has no such image or requires authentication: correct " + s.field("image") + ", or add registry credentials to " + s.login,
		},
		{
			[]string{"no matching manifest", "it is built for"},
			"the image is not built for the machine's CPU architecture: specify another image in " + s.field("image"),
		},
		{
			[]string{"manifest unknown", "not found", engine.ErrNotFound.Error()},
			"the registry has no such image: correct " + s.field("image"),
		},
		{
			[]string{"x509:", "HTTP response to HTTPS client"},
			"the registry has no trusted TLS certificate: configure a trusted certificate, or have the registry's CA installed",
		},
		{
			[]string{"no such host", "connection refused", "i/o timeout", "network is unreachable", "Client.Timeout"},
			"the registry cannot be reached: check its hostname in " + s.field("image") + ", and the network connection to the registry",
		},
	}
}

// explain prefixes a step's error with the cause and the remedy, if they are known.
func explain(w *v1alpha1.Workload, err error) error { return advise(termsFor(w).onSteps(), err) }

// explainPull is like explain, but for the error from pulling an image.
func explainPull(w *v1alpha1.Workload, image string, err error) error {
	s := termsFor(w)
	if image != w.Status.AtProvider.PinnedImage {
		return advise(s.onPulls(), err)
	}
	// The pinned digest may never have been in a registry: Docker 29 also assigns a digest to an image that was built on the machine, and
	// drops that digest when the tag is rebuilt.
	return fmt.Errorf("the machine no longer has the image that this tag originally resolved to, and cannot pull it: "+
		"wait if the registry is temporarily unavailable, or specify another tag in %s (%w)", s.field("image"), err)
}

func advise(known []advice, err error) error {
	for _, a := range known {
		if slices.ContainsFunc(a.phrases, func(phrase string) bool { return strings.Contains(err.Error(), phrase) }) {
			return fmt.Errorf("%s (%w)", a.text, err)
		}
	}
	return err
}
