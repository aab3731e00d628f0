// Command pin is local/cmd/pin, at the path that scripts may know.
package main

import "github.com/steading-dev/steading/local/toolchain/pin"

func main() { pin.Main() }
