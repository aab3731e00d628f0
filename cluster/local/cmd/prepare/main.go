// Command prepare is an alias of local/cmd/prepare, for scripts that use this path.
package main

import "github.com/steading-dev/steading/local/preparetools"

func main() { preparetools.Main() }
