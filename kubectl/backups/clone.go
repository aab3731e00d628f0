package backups

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// cloneKeepFor is how long the backup stays that was made for a clone.
const cloneKeepFor steading.Period = "7d"

// CloneOptions may be zero.
type CloneOptions struct {
	// Export is the backup to copy. Default: a new one, or the newest if the source was deleted or has expired.
	Export string
	// Progress gets a line for each step of a new backup.
	Progress io.Writer
}

// A Copy is an environment that starts with the data of another.
type Copy struct {
	// Environment is not created yet.
	Environment *steading.Environment
	// Export is the backup that it starts from, and AsOf the moment which that holds.
	Export string
	AsOf   time.Time
	Backup Backup
}

// Clone returns the claim of a copy, in the tenant of the source. It backs the source up unless the options name a backup.
func Clone(ctx context.Context, c *client.Client, source *steading.Environment, name string, o CloneOptions) (*Copy, error) {
	b, err := backupToClone(ctx, c, source, o)
	if err != nil {
		return nil, err
	}
	if b.AsOf.IsZero() {
		return nil, fmt.Errorf("environment %s has no backup %s: kubectl steading backups %s lists them", source.Name, b.Export, client.NameOf(source))
	}
	if !b.complete() && (o.Export == "" || b.state() == stateLost) {
		return nil, fmt.Errorf("backup %s; to copy another: kubectl steading backups %s, and --from", b.verdict(), client.NameOf(source))
	}
	e, err := claimOfCopy(source, b, name)
	return &Copy{Environment: e, Export: b.Export, AsOf: b.AsOf, Backup: b}, err
}

func backupToClone(ctx context.Context, c *client.Client, source *steading.Environment, o CloneOptions) (Backup, error) {
	if o.Export != "" || source.UID == "" || source.Status.Phase == steading.EnvironmentExpired {
		return choose(ctx, c, source, o.Export, o.Progress)
	}
	ref, err := begin(ctx, c, source, "", exportSpec{KeepFor: cloneKeepFor})
	if err != nil {
		return Backup{}, err
	}
	return finish(ctx, c, ref, o.Progress)
}

// claimOfCopy prefers the claim as it was at the backup, since that fits the data. A copy runs, also if its source is stopped.
func claimOfCopy(source *steading.Environment, b Backup, name string) (*steading.Environment, error) {
	e := source.DeepCopy()
	switch {
	case b.status.Claim != "":
		e = &steading.Environment{}
		if err := yaml.UnmarshalStrict([]byte(b.status.Claim), e); err != nil {
			return nil, fmt.Errorf("cannot read the claim in backup %s; kubectl steading may be older than the platform: %w", b.Export, err)
		}
	case source.UID == "":
		return nil, fmt.Errorf("backup %s does not show the claim of %s: write one with spec.from", b.Export, source.Name)
	}
	saved := maps.Clone(e.Annotations)
	maps.DeleteFunc(e.Labels, isMark)
	maps.DeleteFunc(e.Annotations, isMark)
	e.Spec.From, e.Spec.State, e.Spec.ExpireAt = &steading.BackupSource{Export: b.Export, Environment: source.Name}, "", nil
	e.Spec.People = steading.People{} // Those of the backup may have lost their access since.
	meta := metav1.ObjectMeta{Namespace: source.Namespace, Name: name, Labels: e.Labels, Annotations: e.Annotations}
	// With these, up and down take the copy, and its first sync keeps the files that git ignores.
	for _, key := range []string{names.AnnotationProject, names.AnnotationSendIgnored} {
		if value := cmp.Or(saved[key], source.Annotations[key]); value != "" {
			metav1.SetMetaDataAnnotation(&meta, key, value)
		}
	}
	return &steading.Environment{ObjectMeta: meta, Spec: e.Spec}, nil
}

// isMark reports whether a label or an annotation is about the source alone: who owns it, or what was asked of it once.
func isMark(key, _ string) bool {
	prefix, _, _ := strings.Cut(key, "/")
	for _, tool := range []string{steading.Group, "crossplane.io", "argoproj.io", "fluxcd.io", "helm.sh", "kubectl.kubernetes.io"} {
		if prefix == tool || strings.HasSuffix(prefix, "."+tool) {
			return true
		}
	}
	return key == "app.kubernetes.io/instance" || key == "app.kubernetes.io/managed-by"
}
