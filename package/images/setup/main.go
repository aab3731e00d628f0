// Command setup is the hook of Steading's chart. It reads a plan from the file given as its argument, installs the packages and applies the
// settings.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"

	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/package/setup"
)

func main() {
	if err := run(context.Background(), os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) != 1 {
		return errors.New("pass the path of the installation plan as the only argument")
	}
	text, err := os.ReadFile(args[0]) //nolint:gosec // The chart names the file.
	if err != nil {
		return err
	}
	var plan setup.Plan
	if err := json.Unmarshal(text, &plan); err != nil {
		return fmt.Errorf("cannot read the plan: %w", err)
	}
	config, err := rest.InClusterConfig()
	if err != nil {
		return err
	}
	config.QPS = -1 // Requests are sequential, so no rate limit is needed.
	client, err := dynamic.NewForConfig(config)
	if err != nil {
		return err
	}
	return setup.Setup{Client: client, Say: func(line string) { log.Print(line) }}.Run(ctx, plan)
}
