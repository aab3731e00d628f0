package install

import (
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/install/helm"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Command returns the install command.
func Command(c *client.Client) *cobra.Command { return (&Install{Caller: c}).command() }

func (o *Install) command() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "install",
		Short: "Install or upgrade the platform, with addresses and a first tenant",
		Long: `Install or upgrade the platform. The command shows its plan, asks for confirmation, installs Crossplane and cert-manager if they are
missing, and runs a smoke test. It needs helm and the permissions of a cluster administrator. A later run keeps the settings of earlier flags.`,
		Example: `  # The DNS record *.dev.example.com leads to the cluster's ingress controller
  kubectl steading install --zone dev.example.com --tenant acme

  # Turn backups on later, with the credential in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
  kubectl steading install --bucket https://s3.eu-central-1.amazonaws.com/acme-backups --bucket-region eu-central-1

  # Let a group of your OIDC provider in
  kubectl steading install --issuer https://id.example.com --client-id steading --client-secret-file secret.txt --tenant acme --member group:developers

  # Change nothing, and print the values for Helm or Argo CD
  kubectl steading install --zone dev.example.com --print values`,
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			o.Streams, o.Source.Plugin = cmdline.Streams(cmd), cmd.Root().Version
			o.Helm.Env, err = helmVariables(cmd.Flags(), o.Caller)
			if err != nil {
				return err
			}
			if o.Source.RegistryConfig != "" {
				o.Helm.Env = append(o.Helm.Env, "HELM_REGISTRY_CONFIG="+o.Source.RegistryConfig)
			}
			return o.Run(cmd.Context())
		},
	}
	cmd.Flags().SortFlags = false
	o.teamFlags(cmd.Flags())
	o.addressFlags(cmd)
	o.platformFlags(cmd.Flags())
	o.sourceFlags(cmd.Flags())
	cmdline.ChoiceFlag(cmd, &o.Print, "print", "", "Only print the chart's values, or the new Tenant", printValues, printTenant)
	cmd.Flags().BoolVar(&o.SkipSmokeTest, "skip-proof", false, "Skip the smoke test, which starts a small environment")
	cmd.Flags().StringSliceVar(&o.Checks.Skip, "skip-check", nil, "Checks to leave out before the first change: "+strings.Join(checkNames, ", "))
	runFlags(cmd.Flags(), &o.DryRun, &o.Yes, &o.Helm)
	return cmd
}

func (o *Install) teamFlags(f *pflag.FlagSet) {
	f.StringVar(&o.Team.Name, "tenant", "", "Name of a team's tenant, which is created with sizes that fit the nodes")
	f.StringArrayVar(&o.Team.Owners, "owner", nil, "An owner of the tenant, as NAME or group:NAME")
	f.StringArrayVar(&o.Team.Members, "member", nil, "A member of the tenant, as NAME or group:NAME")
	f.StringVar(&o.Team.Builds, "builds", "", "Build the tenant's images in the cluster, and push them below this `REGISTRY/PATH`")
	f.StringVar(&o.Team.PushConfig, "push-config", "", "A config.json of docker that may push there")
	f.StringVar(&o.Team.PullConfig, "pull-config", "", "A config.json of docker that may only pull from there. Every build can read this credential")
	f.StringSliceVar(&o.Team.PullRegistries, "pull-registry", nil, "Further `REGISTRY` whose login is taken from --pull-config (default: only that of --builds)")
}

func (o *Install) addressFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVar(&o.Addresses.Zone, "zone", "", "Domain below which environments get their addresses")
	f.StringVar(&o.Addresses.IngressClass, "ingress-class", "", "IngressClass that serves them (default: the cluster's default or only one)")
	f.StringVar(&o.Addresses.Gateway, "gateway", "", "Gateway that serves them, as `NAMESPACE/NAME`")
	f.StringSliceVar(&o.Addresses.Targets, "address", nil, "IP addresses or host name of that controller (default: those of its load balancer)")
	f.Int32Var(&o.Addresses.Port, "port", 0, "Port at which browsers reach it, if that is neither 443 nor 80")
	cmdline.ChoiceFlag(cmd, &o.HTTPS.Mode, "https", "",
		"Order certificates by HTTP-01, or rely on the controller's certificate for *.ZONE (default: what the cluster has, or else acme)", byACME, byWildcard, httpsOff)
	f.StringVar(&o.HTTPS.ClusterIssuer, "cluster-issuer", "", "Order certificates from this ClusterIssuer of cert-manager")
	f.StringVar(&o.HTTPS.ACMEServer, "acme-server", "", "URL of the ACME directory (default: Let's Encrypt)")
	f.StringVar(&o.HTTPS.Email, "email", "", "Contact address of the ACME account")
}

func (o *Install) platformFlags(f *pflag.FlagSet) {
	f.StringVar(&o.SignIn.Issuer, "issuer", "", "URL of your OIDC provider (default: people come by invitation)")
	f.StringVar(&o.SignIn.ClientID, "client-id", "", "ID of the client that you have registered there")
	f.StringVar(&o.SignIn.ClientSecretFile, "client-secret-file", "", "File with that client's secret")
	f.StringSliceVar(&o.SignIn.Scopes, "scopes", nil, "Scopes to request from the provider (default: chosen from its discovery document)")
	f.StringVar(&o.SignIn.UsernameClaim, "username-claim", "", "OIDC `CLAIM` with a user's name (default: email)")
	f.StringVar(&o.SignIn.APIServer, "api-server", "", "URL at which people's computers reach the cluster (default: from your kubeconfig)")
	f.StringArrayVar(&o.Operators, "operator", nil, "An operator of the platform besides you, as NAME or group:NAME")
	f.StringVar(&o.Backups.Bucket, "bucket", "", "Back up to the S3 bucket at `https://SERVER/BUCKET`")
	f.StringVar(&o.Backups.Region, "bucket-region", "", "Region of that bucket")
	f.StringSliceVar(&o.AllowedImages, "allow-images", nil, "Registries or paths that environments' images may come from (default: the large public ones)")
	f.StringArrayVarP(&o.ValueFiles, "values", "f", nil, "File with further values of the chart")
}

func (o *Install) sourceFlags(f *pflag.FlagSet) {
	f.StringVar(&o.Source.Registry, "registry", "", "Registry and path that have Steading (default: "+publicRegistry+")")
	f.StringVar(&o.Source.RegistryConfig, "registry-config", "", "A config.json of docker that can pull from that registry, if it is private")
	f.BoolVar(&o.Source.PlainHTTP, "plain-http", false, "Talk to that registry without TLS")
	f.StringVar(&o.Source.Version, "version", "", "Version to install (default: the plugin's, unless the platform is newer)")
	f.StringVar(&o.Source.Chart, "chart", "", "Steading's chart, as a file or an oci:// address (default: the one in the registry)")
	f.StringVar(&o.Source.CrossplaneChart, "crossplane-chart", "", "Crossplane's chart, as a file or an oci:// address")
	f.StringArrayVar(&o.Source.CrossplaneValues, "crossplane-values", nil, "File with values of Crossplane's chart")
}

// UninstallCommand returns the uninstall command.
func UninstallCommand(c *client.Client) *cobra.Command {
	o := &Uninstall{Caller: c}
	cmd := &cobra.Command{
		Use:   "uninstall",
		Short: "Remove the platform, once it has no environments. Backups stay in their bucket",
		Example: `  # See what would be removed
  kubectl steading uninstall --dry-run

  # Remove it
  kubectl steading uninstall`,
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			o.Streams = cmdline.Streams(cmd)
			o.Helm.Env, err = helmVariables(cmd.Flags(), c)
			if err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	runFlags(cmd.Flags(), &o.DryRun, &o.Yes, &o.Helm)
	return cmd
}

func runFlags(f *pflag.FlagSet, dryRun, yes *bool, h *helm.CLI) {
	f.BoolVar(dryRun, "dry-run", false, "Only show the plan")
	f.BoolVarP(yes, "yes", "y", false, "Do not ask")
	f.DurationVar(&h.Timeout, "timeout", 15*time.Minute, "How long each wait may take")
}

// helmVariables returns the environment variables that make Helm use the same cluster and user as the plugin. They pin the kubeconfig
// context even without --context, because the current context may change during the minutes that the command takes.
func helmVariables(f *pflag.FlagSet, c *client.Client) (env []string, _ error) {
	for _, name := range []string{"cluster", "user", "client-certificate", "client-key", "username", "password", "proxy-url", "as-uid"} {
		if f.Changed(name) {
			return nil, terminal.UsageError("helm cannot be given --" + name + ": put it into a context of the kubeconfig")
		}
	}
	if config, err := c.Kubeconfig().RawConfig(); err == nil && !f.Changed("context") { // Ignore the error: the first request reports it.
		env = append(env, "HELM_KUBECONTEXT="+config.CurrentContext)
	}
	for name, variable := range map[string]string{ //nolint:gosec // Names of variables.
		"kubeconfig": "KUBECONFIG", "context": "HELM_KUBECONTEXT", "server": "HELM_KUBEAPISERVER", "token": "HELM_KUBETOKEN", "as": "HELM_KUBEASUSER",
		"certificate-authority": "HELM_KUBECAFILE", "tls-server-name": "HELM_KUBETLS_SERVER_NAME", "insecure-skip-tls-verify": "HELM_KUBEINSECURE_SKIP_TLS_VERIFY",
	} {
		if f.Changed(name) {
			env = append(env, variable+"="+f.Lookup(name).Value.String())
		}
	}
	if groups, _ := f.GetStringArray("as-group"); len(groups) > 0 {
		env = append(env, "HELM_KUBEASGROUPS="+strings.Join(groups, ","))
	}
	return env, nil
}
