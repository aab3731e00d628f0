// Command prepare is an alias of local/cmd/prepare, for scripts that use this path.
package main

import "github.com/steading-dev/steading/local/prepare"

func main() { prepare.Main() }
