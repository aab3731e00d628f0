// Command launch implements the Makefile targets up, down, status, load and forge.
package main

import "github.com/steading-dev/steading/local/launch"

func main() { launch.Main() }
