package oneshot

import (
	"cmp"
	"context"
	"io"
	"maps"
	"path"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/node"
	"github.com/steading-dev/steading/providers/engine/pull"
)

func (t targets) builds() kind[*v1alpha1.ImageBuild] {
	return kind[*v1alpha1.ImageBuild]{
		record:  func(b *v1alpha1.ImageBuild) *v1alpha1.Run { return &b.Status.AtProvider.Run },
		timeout: func(b *v1alpha1.ImageBuild) int32 { return b.Spec.ForProvider.TimeoutSeconds },
		adopt:   func(to, from *v1alpha1.ImageBuild) { to.Status.AtProvider = from.Status.AtProvider },
		prepare: t.prepareBuild,
	}
}

type build struct {
	on     target // has no workload when building from a Dockerfile
	names  []string
	logins engine.Logins
}

func (t targets) prepareBuild(ctx context.Context, obj *v1alpha1.ImageBuild) (job[*v1alpha1.ImageBuild], error) {
	config, err := node.ConfigOf(ctx, t.client, obj)
	if err != nil {
		return nil, err
	}
	if config.Build == nil {
		return nil, errors.New("no registry is configured for built images: set spec.build of the provider config")
	}
	b, p := build{}, obj.Spec.ForProvider
	for _, tag := range p.Tags {
		b.names = append(b.names, path.Join(config.Build.Repository, p.Name)+":"+tag)
	}
	if b.logins, err = pull.Logins(ctx, t.client, names.SystemNamespace, config.RegistrySecret); err != nil {
		return nil, err
	}
	if p.Workload != "" {
		b.on, err = t.find(ctx, p.Workload)
	} else {
		b.on, err = t.builder(ctx, config.Build.Group)
	}
	obj.Status.AtProvider.Node = b.on.node.Name
	return b.run, err
}

// builder returns the node of a group that can build images and has the most unreserved CPU.
func (t targets) builder(ctx context.Context, group string) (on target, _ error) {
	active, err := node.Active(ctx, t.client, group)
	if err != nil {
		return on, err
	}
	able := slices.DeleteFunc(slices.Collect(maps.Values(active)), func(n *v1alpha1.EngineNode) bool {
		return n.Status.AtProvider.Type != "docker" && n.Status.AtProvider.Type != "mock"
	})
	if len(able) == 0 {
		return on, errors.Errorf("group %q has no docker node that is ready and Active: add one, or set spec.build.group of the provider config", group)
	}
	left := func(n *v1alpha1.EngineNode) int64 {
		return n.Status.AtProvider.CPUs*1000 - t.ledger.Usage(n.Name).CPU.MilliValue()
	}
	on.node = *slices.MaxFunc(able, func(a, b *v1alpha1.EngineNode) int { return cmp.Compare(left(a), left(b)) })
	on.engine, err = t.engines.Of(ctx, &on.node)
	return on, err
}

func (b build) run(ctx context.Context, obj *v1alpha1.ImageBuild, output io.Writer) (err error) {
	if err := b.produce(ctx, obj.Spec.ForProvider, output); err != nil {
		return err
	}
	defer func() {
		for _, name := range b.names {
			_ = b.on.engine.RemoveImage(ctx, name) // Ignore the error: a workload may already use the image.
		}
	}()
	seen := &obj.Status.AtProvider
	for _, name := range b.names {
		if err := b.on.engine.Push(ctx, name, b.logins); err != nil {
			return err
		}
		seen.Images = append(seen.Images, name)
	}
	seen.Digest, err = b.on.engine.RemoteDigest(ctx, b.names[0], b.logins)
	return err
}

func (b build) produce(ctx context.Context, p v1alpha1.ImageBuildParameters, output io.Writer) error {
	switch {
	case b.on.node.Spec.ForProvider.Context != nil:
		return errors.New("the workload is on a tenant's machine, which must not receive the registry's credentials")
	case slices.ContainsFunc(b.on.workload.Spec.ForProvider.Files, func(f v1alpha1.File) bool { return f.SecretKeyRef != nil }):
		return errors.New("the workload has files from Secrets, which would be published in the image: use a workload without such files")
	case p.Workload != "":
		return b.on.engine.Commit(ctx, b.on.id, b.names)
	}
	files := map[string]string{}
	maps.Copy(files, p.Files)
	files["Dockerfile"] = p.Dockerfile
	archive, err := engine.BuildContext(files)
	if err != nil {
		return err
	}
	return b.on.engine.Build(ctx, engine.Build{Context: archive, Names: b.names, Args: p.Args, Logins: b.logins}, output)
}
