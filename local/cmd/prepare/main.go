// Command prepare fetches or builds the binaries of a control plane, for make up or for the tests.
package main

import "github.com/steading-dev/steading/local/preparetools"

func main() { preparetools.Main() }
