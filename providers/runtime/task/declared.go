package task

import (
	"context"
	"path"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/charts"
)

// A component holds the identity of a deployed chart, and the data stores that are declared for it.
type component struct {
	name, release, chart, version string
	declared                      []datastores.Store
	// unreadable is the reason why the chart's store declaration is ignored.
	unreadable error
}

// declaredFor returns a component with the data stores that the Environment declares for it.
func (e *external) declaredFor(name, release string) component {
	c := component{name: name, release: release}
	for _, s := range e.want.Declared[name] {
		c.declared = append(c.declared, datastores.Store(s))
	}
	return c
}

// component returns a Release's component with the data stores that the Environment declares for it. If the Environment declares none, it
// uses the stores that the chart declares.
func (e *external) component(ctx context.Context, p v1alpha1.ReleaseParameters) (component, error) {
	c := e.declaredFor(p.Component.Name, p.ReleaseName)
	c.chart, c.version = path.Base(p.Chart.Repository), p.Chart.Version
	if len(c.declared) > 0 {
		return c, nil
	}
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.system, e.task)
	if err != nil {
		return c, err
	}
	archive, err := e.pull(ctx, config, p)
	if err != nil {
		return c, errors.Wrapf(err, "cannot read the stores of component %s", c.name)
	}
	c.declared, c.unreadable = declaredIn(archive)
	return c, nil
}

// declaredIn returns the stores that a chart declares.
func declaredIn(archive []byte) ([]datastores.Store, error) {
	annotations, err := charts.Annotations(archive)
	if err != nil {
		return nil, err
	}
	return datastores.Parse(annotations[datastores.Annotation])
}
