// Command prepare is local/cmd/prepare, at the path that scripts may know.
package main

import "github.com/steading-dev/steading/local/prepare"

func main() { prepare.Main() }
