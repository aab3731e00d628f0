// Command kubectl-steading is Steading's plugin for kubectl.
package main

import "github.com/steading-dev/steading/kubectl"

// version is set by the linker in release archives.
var version string

func main() { kubectl.Main(version) }
