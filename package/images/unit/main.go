// Command unit dumps or restores one store of an environment. It runs in the image of the store's component.
package main

import (
	"os"

	_ "golang.org/x/crypto/x509roots/fallback" // Many images of databases have no root certificates.

	"github.com/steading-dev/steading/providers/backup/mover"
)

func main() { os.Exit(mover.Main(os.Args[1:])) }
