// Command pin is an alias of local/cmd/pin, for scripts that use this path.
package main

import "github.com/steading-dev/steading/local/toolchain/pin"

func main() { pin.Main() }
