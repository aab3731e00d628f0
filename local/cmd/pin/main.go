// Command pin writes the checksums of prebuilt binaries. See contributing/versions.md.
package main

import "github.com/steading-dev/steading/local/toolchain/pin"

func main() { pin.Main() }
