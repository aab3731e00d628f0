package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"filippo.io/age"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/recovery"
)

// A session holds the state that all commands share: the source of the bucket's endpoint and keys, and the output writer.
type session struct {
	KitFile, Identity, Endpoint string

	config        func() (*rest.Config, error)
	out, warnings io.Writer
	// rejected describes the kit's buckets that reject all credentials. A command that needs none of them still succeeds.
	rejected error
}

func (c *session) printf(format string, args ...any) { _, _ = fmt.Fprintf(c.out, format+"\n", args...) }

func (c *session) cluster() (recovery.Cluster, error) {
	config, err := c.config()
	if err != nil {
		return recovery.Cluster{}, err
	}
	client, err := dynamic.NewForConfig(config)
	return recovery.Cluster{Interface: client, DialStore: storeTunnel{config, client}.dial}, err
}

// platformTimeout is how long a command that also works without the platform waits for the platform's API server.
const platformTimeout = 20 * time.Second

// retentionState returns the platform's TenantExports and readers. If the platform cannot be reached, it returns an empty state and the
// error.
func (c *session) retentionState(ctx context.Context) (*retention.State, error) {
	ctx, cancel := context.WithTimeout(ctx, platformTimeout)
	defer cancel()
	platform, err := c.cluster()
	if err != nil {
		return retention.ForOperator(time.Now(), nil, nil, nil), err
	}
	return platform.RetentionState(ctx, time.Now())
}

func (c *session) kit() (*recovery.Kit, error) {
	if c.KitFile == "" || c.Identity == "" {
		return nil, errors.New("specify both --kit and the --identity that decrypts the kit")
	}
	text, err := os.ReadFile(c.Identity)
	if err != nil {
		return nil, err
	}
	identities, err := age.ParseIdentities(bytes.NewReader(text))
	if err != nil {
		return nil, fmt.Errorf("%s contains no identity in the format of age-keygen", c.Identity)
	}
	file, err := os.Open(c.KitFile)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	return recovery.Read(file, identities)
}

// renewedKit returns the kit, with credentials that its buckets accept.
func (c *session) renewedKit(ctx context.Context) (*recovery.Kit, error) {
	kit, err := c.kit()
	if err != nil {
		return nil, err
	}
	renewal := recovery.Renewal{Endpoint: c.Endpoint, Say: func(line string) { c.printf("%s", line) }}
	if platform, err := c.cluster(); err == nil { // A kit is also usable without a kubeconfig.
		renewal.Platform = platform
	}
	c.rejected = renewal.Run(ctx, kit)
	return kit, nil
}

// destination returns the buckets and keys of the kit, or else of the platform.
func (c *session) destination(ctx context.Context) (*recovery.Destination, error) {
	return c.open(ctx, func() (*recovery.Kit, error) { return c.renewedKit(ctx) })
}

// open is like destination, but reads the kit with the given function.
func (c *session) open(ctx context.Context, kit func() (*recovery.Kit, error)) (_ *recovery.Destination, err error) {
	var from recovery.Getter
	if c.KitFile != "" || c.Identity != "" {
		from, err = kit()
	} else {
		from, err = c.cluster()
	}
	if err != nil {
		return nil, err
	}
	return recovery.OpenDestination(ctx, from, c.Endpoint)
}

// writeNew creates a file and fills it with write. It never overwrites a file, and removes the new file on failure.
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
