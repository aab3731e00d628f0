// Command launch is what make up, down, status, load and forge run.
package main

import "github.com/steading-dev/steading/local/launch"

func main() { launch.Main() }
