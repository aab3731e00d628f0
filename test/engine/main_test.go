//go:build node

package engine

import (
	"context"
	"errors"
	"fmt"
	"os"
	"testing"

	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/hosts"
)

var (
	suite harness.Suite
	host  *hosts.Docker
	// daemon is the host's docker, as somebody on that machine uses it.
	daemon *moby.Client
	// image has the program guest.
	image string
)

func TestMain(m *testing.M) {
	code, err := run(context.Background(), m)
	if err != nil {
		fmt.Println(err)
		code = 1
	}
	os.Exit(code)
}

func run(ctx context.Context, m *testing.M) (_ int, err error) {
	if host, err = hosts.StartDocker(ctx, func(line string) { fmt.Println(line) }); err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, host.Stop()) }()
	if daemon, err = moby.New(moby.WithHost(host.Socket)); err != nil {
		return 0, err
	}
	if image, err = harness.PushGuest(ctx, host.Registry.Host()); err != nil {
		return 0, err
	}
	return suite.Run(m, platform.Options{Name: "engine", Providers: []string{platform.EngineProvider}, ProviderArgs: harness.NoPolling()}), nil
}
