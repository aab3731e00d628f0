// Command steading-local is an alias of local/cmd/steading-local, for scripts that use this path.
package main

import "github.com/steading-dev/steading/local/cli"

func main() { cli.Main() }
