// Package doctor checks whether a cluster meets Steading's requirements. It does not modify the cluster.
package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/command/version"
)

// A finding is the result of one check.
type finding struct {
	state trace.State
	text  string
}

func good(format string, args ...any) finding {
	return finding{trace.Good, fmt.Sprintf(format, args...)}
}

// broken returns a finding that prevents Steading, or a configured feature, from working.
func broken(format string, args ...any) finding {
	return finding{trace.Broken, fmt.Sprintf(format, args...)}
}

// warning returns a warning that the operator has to assess.
func warning(format string, args ...any) finding {
	return finding{trace.Waiting, fmt.Sprintf(format, args...)}
}

// warningOr returns a warning that lists all doubts. If there are none, it returns the given finding.
func warningOr(doubts []string, otherwise finding) finding {
	if len(doubts) == 0 {
		return otherwise
	}
	return warning("%s", strings.Join(doubts, "; "))
}

// adviceOr is like [warningOr] for warnings that end with a command. Each gets its own line, so that the command can be copied.
func adviceOr(advice []string, otherwise finding) finding {
	if len(advice) == 0 {
		return otherwise
	}
	return warning("%s", strings.Join(advice, "\n"))
}

// absent returns a finding for something that is optional or not installed yet.
func absent(format string, args ...any) finding {
	return finding{trace.Off, fmt.Sprintf(format, args...)}
}

// readFailed returns a warning for a check that could not read its input. It is not reported as [absent], because that state looks
// harmless.
func readFailed(what string, err error) finding {
	if kerrors.IsForbidden(err) {
		return warning("you do not have permission to read %s: run this command as a cluster administrator", what)
	}
	return warning("cannot read %s: %v", what, err)
}

// A cluster holds the client and the Kubernetes version, which several checks need.
type cluster struct {
	Caller     *client.Client
	kubernetes string
}

type namedCheck struct {
	name  string
	check func(context.Context) finding
}

// Examine runs the checks with the given names, or all checks. It fails only if the cluster is unreachable.
func Examine(ctx context.Context, c *client.Client, only ...string) ([]version.Check, error) {
	kubernetes, err := version.Kubernetes(ctx, c)
	if err != nil {
		return nil, err
	}
	at := cluster{Caller: c, kubernetes: kubernetes}
	all := []namedCheck{
		{"Kubernetes", at.checkKubernetes}, {"Crossplane", at.checkCrossplane}, {"Storage", at.checkStorage},
		{"Network policies", at.checkPolicies}, {"Packages", at.checkPackages}, {"Settings", at.checkSettings},
		{"Relay", at.checkRelay}, {"Ingress", at.checkIngress}, {"Bucket", at.checkBucket}, {"Recovery kit", at.checkKit},
		{"Object store", at.checkStoreSpace}, {"Store URL", at.checkStoreURL}, {"Backups", at.checkBackedUp}, {"Retention", at.checkRetention},
		{"Nodes", at.withSettings(at.checkNodes)}, {"Certificates", at.withSettings(at.checkCertificates)}, {"Routes", at.withSettings(at.checkRoutes)},
		{"Gate", at.withSettings(at.checkGate)}, {"Login", at.withSettings(at.checkLogin)}, {"Registries", at.withSettings(at.checkRegistries)},
		{"Proxy and CA", at.withSettings(at.checkOutbound)}, {"People", at.checkPeople},
		{AntiAffinityCheck, at.checkAntiAffinity},
		{"Contexts", at.checkContexts}, {"Context routes", at.checkContextRoutes},
		{"URL access", at.checkAccess},
		{"Namespaces", at.checkUnclaimed},
		{"Built images", at.checkBuiltImages},
		{"Expiry", at.checkExpiry},
		{"Notifications", at.checkNotifications},
	}
	if len(only) > 0 {
		all = slices.DeleteFunc(all, func(q namedCheck) bool { return !slices.Contains(only, q.name) })
	}
	return runChecks(ctx, all)
}

// runChecks runs checks concurrently, and returns their results in the same order.
func runChecks(ctx context.Context, all []namedCheck) ([]version.Check, error) {
	checks := make([]version.Check, len(all))
	var running sync.WaitGroup
	for i, one := range all {
		running.Go(func() {
			f := one.check(ctx)
			checks[i] = version.Check{Name: one.name, State: f.state, Message: f.text}
		})
	}
	running.Wait()
	return checks, ctx.Err()
}

// settingsRef returns the reference to provider-runtime's ClusterProviderConfig.
func settingsRef() client.Ref {
	return client.NewRef("runtime.steading.dev", "v1alpha1", "clusterproviderconfigs").Named("", names.DefaultProviderConfig)
}

// backupSettingsRef returns the reference to provider-backup's ClusterProviderConfig.
func backupSettingsRef() client.Ref {
	return client.NewRef("backup.steading.dev", "v1alpha1", "clusterproviderconfigs").Named("", names.DefaultProviderConfig)
}

// A workload duplicates some fields of Deployment and DaemonSet, because importing their package would make the plugin larger.
type workload struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		Template corev1.PodTemplateSpec `json:"template"`
	} `json:"spec"`
	Status struct {
		AvailableReplicas int `json:"availableReplicas"`
		NumberReady       int `json:"numberReady"`
	} `json:"status"`
}
