// Command steading-backup is the operator's tool for keys, for bundles as files, and for a lost control plane: docs/operate/recovery.md.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"filippo.io/age"
	"github.com/alecthomas/kong"
	"github.com/go-logr/logr"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/steading-dev/steading/providers/backup/recovery"
)

type cli struct {
	Kubeconfig string `placeholder:"FILE" help:"Kubeconfig of the platform. Default: as for kubectl."`
	Context    string `placeholder:"NAME" help:"Context in the kubeconfig."`
	KitFile    string `name:"kit" type:"existingfile" placeholder:"FILE" help:"Take the bucket and the keys from a kit, not from the platform."`
	Identity   string `short:"i" type:"existingfile" placeholder:"FILE" help:"File with the age identity that opens the kit."`
	Endpoint   string `placeholder:"URL" help:"Where this machine reaches the S3 server, if not where the provider does."`

	Keys    keysCommand    `cmd:"" help:"Print a Secret with new keys, for kubectl create."`
	Public  publicCommand  `cmd:"" help:"Print the platform's recipient and public signing key."`
	List    listCommand    `cmd:"" help:"List the bundles in the bucket."`
	Verify  verifyCommand  `cmd:"" help:"Read bundles back in full."`
	Export  exportCommand  `cmd:"" help:"Write a bundle as one file."`
	Import  importCommand  `cmd:"" help:"Verify such a file and put it into the bucket."`
	Delete  deleteCommand  `cmd:"" help:"Delete one bundle from the bucket, for good."`
	Kit     kitCommand     `cmd:"" help:"Write what a new control plane needs into an encrypted file."`
	Recover recoverCommand `cmd:"" help:"Create the objects of --kit on a new control plane."`

	out io.Writer
}

func main() {
	log.SetLogger(logr.Discard())
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, os.Stdout, os.Args[1:]...)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "steading-backup:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, out io.Writer, args ...string) error {
	c := &cli{out: out}
	parsed, err := kong.Must(c, kong.Name("steading-backup"), kong.BindTo(ctx, (*context.Context)(nil)),
		kong.Description("Handles a platform's backups from outside.")).Parse(args)
	if err != nil {
		return fmt.Errorf("%w; see --help", err)
	}
	return parsed.Run()
}

func (c *cli) sayf(format string, args ...any) { _, _ = fmt.Fprintf(c.out, format+"\n", args...) }

func (c *cli) cluster() (client.Client, error) {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = c.Kubeconfig
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, &clientcmd.ConfigOverrides{CurrentContext: c.Context}).ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("cannot find the platform: give --kubeconfig: %w", err)
	}
	config.QPS = -1 // Requests go one at a time.
	return client.New(config, client.Options{Scheme: recovery.Scheme})
}

func (c *cli) kit() (*recovery.Kit, error) {
	if c.KitFile == "" || c.Identity == "" {
		return nil, errors.New("give both --kit and the --identity that opens it")
	}
	text, err := os.ReadFile(c.Identity)
	if err != nil {
		return nil, err
	}
	identities, err := age.ParseIdentities(bytes.NewReader(text))
	if err != nil {
		return nil, fmt.Errorf("%s holds no identity as age-keygen writes it", c.Identity)
	}
	file, err := os.Open(c.KitFile)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	return recovery.Read(file, identities)
}

func (c *cli) destination(ctx context.Context) (_ *recovery.Destination, err error) {
	var from recovery.Getter
	if c.KitFile != "" || c.Identity != "" {
		from, err = c.kit()
	} else {
		from, err = c.cluster()
	}
	if err != nil {
		return nil, err
	}
	return recovery.OpenDestination(ctx, from, c.Endpoint)
}

// writeNew overwrites no file, and leaves none after a failure.
func writeNew(path string, write func(io.Writer) error) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600) //nolint:gosec // The user chooses the path.
	if err != nil {
		return err
	}
	if err := errors.Join(write(file), file.Sync(), file.Close()); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}
