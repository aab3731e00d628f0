package install

import (
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/install/helm"
)

// Command returns the install command.
func Command(c *client.Client) *cobra.Command { return (&Install{Caller: c}).command() }

func (o *Install) command() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "install",
		Short: "Install or upgrade the platform, with environment URLs and a first tenant",
		Long: `Install or upgrade the platform. The command shows its plan, asks for confirmation, installs Crossplane and cert-manager if they are
missing, and runs a smoke test. It needs helm and the permissions of a cluster administrator. A later run keeps the settings of earlier flags.`,
		Example: `  # The DNS record *.dev.example.com points to the cluster's ingress controller
  kubectl steading install --zone dev.example.com --tenant acme

  # Store backups outside the cluster, with the credential in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
  kubectl steading install --bucket https://s3.eu-central-1.amazonaws.com/acme-backups --bucket-region eu-central-1

  # Give access to a group from your OIDC provider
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
	cmd.Flags().StringSliceVar(&o.Checks.Skip, "skip-check", nil, "Preflight checks to skip: "+strings.Join(checkNames, ", "))
	runFlags(cmd.Flags(), &o.DryRun, &o.Yes, &o.Helm)
	return cmd
}

func (o *Install) teamFlags(f *pflag.FlagSet) {
	f.StringVar(&o.Team.Name, "tenant", "", "Name of a tenant to create, with a quota that fits the cluster's nodes")
	f.StringArrayVar(&o.Team.Owners, "owner", nil, "An owner of the tenant, as NAME or group:NAME")
	f.StringArrayVar(&o.Team.Members, "member", nil, "A member of the tenant, as NAME or group:NAME")
	f.StringVar(&o.Team.Builds, "builds", "", "Build the tenant's images in the cluster, and push them under this `REGISTRY/PATH`")
	f.StringVar(&o.Team.PushConfig, "push-config", "", "Docker config.json with a credential that can push to the --builds registry")
	f.StringVar(&o.Team.PullConfig, "pull-config", "", "Docker config.json with a pull-only credential for the --builds registry. Every build can read it")
	f.StringSliceVar(&o.Team.PullRegistries, "pull-registry", nil, "Additional `REGISTRY` whose credential is read from --pull-config (default: only the --builds registry)")
}

// AddFlags adds the flags for the zone and the ingress controller.
func (a *Addresses) AddFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVar(&a.Zone, "zone", "", "Base domain for environment URLs")
	f.StringVar(&a.IngressClass, "ingress-class", "", "IngressClass for environment URLs (default: the cluster's default or only IngressClass)")
	f.StringVar(&a.Gateway, "gateway", "", "Gateway for environment URLs, as `NAMESPACE/NAME`")
	f.StringSliceVar(&a.Targets, "address", nil, "IP addresses or hostname of the ingress controller or Gateway (default: from its load balancer)")
	f.Int32Var(&a.Port, "port", 0, "External port of the ingress controller or Gateway, if not 443 or 80")
}

func (o *Install) addressFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	o.Addresses.AddFlags(cmd)
	cmdline.ChoiceFlag(cmd, &o.HTTPS.Mode, "https", "",
		"Request certificates with HTTP-01, or use the ingress controller's *.ZONE certificate (default: the existing setup, or else acme)", byACME, byWildcard, httpsOff)
	f.StringVar(&o.HTTPS.ClusterIssuer, "cluster-issuer", "", "Request certificates from this cert-manager ClusterIssuer")
	f.StringVar(&o.HTTPS.ACMEServer, "acme-server", "", "URL of the ACME directory (default: Let's Encrypt)")
	f.StringVar(&o.HTTPS.Email, "email", "", "Contact email address of the ACME account")
}

func (o *Install) platformFlags(f *pflag.FlagSet) {
	f.StringVar(&o.SignIn.Issuer, "issuer", "", "URL of your OIDC provider (default: users sign in by invitation)")
	f.StringVar(&o.SignIn.ClientID, "client-id", "", "ID of the client that you registered with the OIDC provider")
	f.StringVar(&o.SignIn.ClientSecretFile, "client-secret-file", "", "File with the OIDC client secret")
	f.StringSliceVar(&o.SignIn.Scopes, "scopes", nil, "Scopes to request from the OIDC provider (default: chosen from its discovery document)")
	f.StringVar(&o.SignIn.UsernameClaim, "username-claim", "", "OIDC `CLAIM` that contains the user name (default: email)")
	f.StringVar(&o.SignIn.APIServer, "api-server", "", "URL at which users' computers reach the API server (default: from your kubeconfig)")
	f.BoolFunc("mcp", "Serve the tools for coding agents at the login service's path /mcp (default: off)", func(text string) error {
		enabled, err := strconv.ParseBool(text)
		o.SignIn.MCP = &enabled
		return err
	})
	f.StringArrayVar(&o.Operators, "operator", nil, "An operator of the platform besides you, as NAME or group:NAME")
	f.StringVar(&o.Backups.Bucket, "bucket", "", "Back up to the S3 bucket at `https://SERVER/BUCKET`")
	f.StringVar(&o.Backups.Region, "bucket-region", "", "Region of the backup bucket")
	f.BoolFunc("object-store", "Run an object store for backups in the cluster (default: on for a new platform without a bucket)", func(text string) error {
		enabled, err := strconv.ParseBool(text)
		o.Backups.ObjectStore = &enabled
		return err
	})
	f.StringVar(&o.Backups.KeysFile, "backup-keys", "", "`FILE` with the Secret of earlier backup keys, as install and uninstall save it")
	f.StringSliceVar(&o.AllowedImages, "allow-images", nil, "Registries or paths that environments' images may come from (default: the major public registries)")
	f.StringArrayVarP(&o.ValueFiles, "values", "f", nil, "File with additional Helm values for Steading's chart")
}

func (o *Install) sourceFlags(f *pflag.FlagSet) {
	f.StringVar(&o.Source.Registry, "registry", "", "Registry and path to install Steading from (default: "+publicRegistry+")")
	f.StringVar(&o.Source.RegistryConfig, "registry-config", "", "Docker config.json with a pull credential, if --registry is private")
	f.BoolVar(&o.Source.PlainHTTP, "plain-http", false, "Connect to --registry without TLS")
	f.StringVar(&o.Source.Version, "version", "", "Version to install (default: the plugin's version, unless the platform is newer)")
	f.StringVar(&o.Source.Chart, "chart", "", "Steading's chart, as a file or an oci:// URL (default: the chart in the registry)")
	f.StringVar(&o.Source.CrossplaneChart, "crossplane-chart", "", "Crossplane's chart, as a file or an oci:// URL")
	f.StringArrayVar(&o.Source.CrossplaneValues, "crossplane-values", nil, "File with Helm values for Crossplane's chart")
}

// UninstallCommand returns the uninstall command.
func UninstallCommand(c *client.Client) *cobra.Command { return (&Uninstall{Caller: c}).command() }

func (o *Uninstall) command() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "uninstall",
		Short: "Remove the platform, once it has no environments. Backups are kept",
		Example: `  # See what would be removed
  kubectl steading uninstall --dry-run

  # Remove the platform
  kubectl steading uninstall`,
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			o.Streams = cmdline.Streams(cmd)
			o.Helm.Env, err = helmVariables(cmd.Flags(), o.Caller)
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
	f.BoolVarP(yes, "yes", "y", false, "Do not ask for confirmation")
	f.DurationVar(&h.Timeout, "timeout", 15*time.Minute, "How long to wait for each operation")
}

// helmVariables returns the environment variables that make Helm use the same cluster and user as the plugin. They pin the kubeconfig
// context even without --context, because the current context may change during the minutes that the command takes.
func helmVariables(f *pflag.FlagSet, c *client.Client) (env []string, _ error) {
	for _, name := range []string{"cluster", "user", "client-certificate", "client-key", "username", "password", "proxy-url", "as-uid"} {
		if f.Changed(name) {
			return nil, terminal.UsageError("cannot pass --" + name + " to helm: set this option in a kubeconfig context instead")
		}
	}
	if config, err := c.Kubeconfig().RawConfig(); err == nil && !f.Changed("context") { // Ignore the error: the first request reports it.
		env = append(env, "HELM_KUBECONTEXT="+config.CurrentContext)
	}
	for name, variable := range map[string]string{ //nolint:gosec // These are names of variables, not credentials.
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
