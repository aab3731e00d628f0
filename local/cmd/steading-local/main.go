// Command steading-local runs Steading on this machine.
package main

import "github.com/steading-dev/steading/local/cli"

func main() { cli.Main() }
