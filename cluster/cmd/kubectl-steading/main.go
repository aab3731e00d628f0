// Command kubectl-steading is kubectl/cmd/kubectl-steading, at the path that scripts may know.
package main

import "github.com/steading-dev/steading/kubectl"

// version is set by the linker in release archives.
var version string

func main() { kubectl.Main(version) }
