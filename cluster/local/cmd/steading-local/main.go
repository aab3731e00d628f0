// Command steading-local is local/cmd/steading-local, at the path that scripts may know.
package main

import "github.com/steading-dev/steading/local/cli"

func main() { cli.Main() }
