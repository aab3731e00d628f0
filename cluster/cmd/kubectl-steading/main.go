// Command kubectl-steading is an alias of kubectl/cmd/kubectl-steading, for scripts that use this path.
package main

import "github.com/steading-dev/steading/kubectl"

// version is set by the linker in release archives.
var version string

func main() { kubectl.Main(version) }
