// Command unit backs up or restores one data store of an environment, such as a volume or a database. It runs in the image of the component
// that holds the data.
package main

import (
	"os"

	_ "golang.org/x/crypto/x509roots/fallback" // Many images of databases have no root certificates.

	"github.com/steading-dev/steading/providers/backup/mover"
)

func main() { os.Exit(mover.Main(os.Args[1:])) }
