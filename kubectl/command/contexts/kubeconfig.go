package contexts

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/pflag"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
)

// A Kubeconfig selects a tenant's cluster, with a file, a context, or both.
type Kubeconfig struct{ File, Context string }

func (k *Kubeconfig) addFlags(f *pflag.FlagSet) {
	f.StringVar(&k.File, "from-kubeconfig", "", "Kubeconfig `FILE` of an administrator of the cluster")
	f.StringVar(&k.Context, "from-context", "", "`NAME` of the cluster's context in that file, or else in your own kubeconfig")
}

func (k *Kubeconfig) isSet() bool { return *k != Kubeconfig{} }

// connect returns a client of the cluster and its settings. It fails unless the kubeconfig's user administers the cluster.
func (k *Kubeconfig) connect(ctx context.Context, caller *client.Client) (*client.Client, *rest.Config, error) {
	cluster := caller.InContext(k.Context)
	if k.File != "" {
		cluster = client.WithKubeconfig(k.File).InContext(k.Context)
	}
	config, err := cluster.Config()
	if errors.Is(err, client.ErrNoCluster) {
		return nil, nil, fmt.Errorf("the kubeconfig %s is empty, or has no current context: check the file, or select a context with --from-context", k.File)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("cannot select the cluster: %w", err)
	}
	switch administrator, err := cluster.May(ctx, "*", client.NewRef("*", "", "*")); {
	case err != nil:
		return nil, nil, fmt.Errorf("cannot use the cluster at %s; check that kubectl works with its kubeconfig: %w", config.Host, err)
	case !administrator:
		return nil, nil, fmt.Errorf("you are not an administrator of the cluster at %s: use an administrator's kubeconfig", config.Host)
	}
	return cluster, config, nil
}
