// Command steading-backup provides kubectl steading bundles as a separate binary, for scripts that use this name.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/steading-dev/steading/providers/backup/cli"
)

func main() {
	rules, overrides := clientcmd.NewDefaultClientConfigLoadingRules(), &clientcmd.ConfigOverrides{}
	root := cli.Command(func() (*rest.Config, error) {
		config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, overrides).ClientConfig()
		if err != nil {
			return nil, fmt.Errorf("cannot find the platform: specify --kubeconfig: %w", err)
		}
		config.QPS = -1 // No rate limit is needed: requests are sequential.
		return config, nil
	})
	root.Use, root.Example, root.SilenceErrors, root.SilenceUsage = "steading-backup", "", true, true
	root.PersistentFlags().StringVar(&rules.ExplicitPath, "kubeconfig", "", "Kubeconfig of the platform (default: as for kubectl)")
	root.PersistentFlags().StringVar(&overrides.CurrentContext, "context", "", "Context in the kubeconfig")

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := root.ExecuteContext(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "steading-backup:", err)
		os.Exit(1)
	}
}
