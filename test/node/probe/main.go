// Command probe tries what a pod may try, and writes one line for each argument into its pod's termination message:
//
//	open=HOST:PORT     connect until it works
//	closed=IP:PORT     connect until it fails twice in a row
//	ingress=HOST       create a route for a host in the pod's namespace, as the pod's account, in a dry run
//
// Connections are repeated because the enforcer of network policies learns of a new pod late, and drops the packets in its queue
// whenever any pod comes or goes.
package main

import (
	"fmt"
	"net"
	"os"
	"strings"
	"time"
)

const (
	// dialTimeout ends one attempt: what drops packets never answers.
	dialTimeout = 3 * time.Second
	// timeout ends all attempts at one address.
	timeout = time.Minute
)

func main() {
	var lines strings.Builder
	for _, arg := range os.Args[1:] {
		if err := try(arg); err != nil {
			fmt.Fprintf(&lines, "%s refused: %v\n", arg, err)
		} else {
			fmt.Fprintf(&lines, "%s done\n", arg)
		}
	}
	if err := os.WriteFile("/dev/termination-log", []byte(lines.String()), 0o600); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func try(arg string) error {
	kind, target, _ := strings.Cut(arg, "=")
	if kind == "ingress" {
		return makeIngress(target)
	}
	for deadline := time.Now().Add(timeout); ; time.Sleep(time.Second) {
		err := connect(target)
		if err != nil {
			err = connect(target)
		}
		if (err == nil) == (kind == "open") || time.Now().After(deadline) {
			return err
		}
	}
}

func connect(address string) error {
	c, err := (&net.Dialer{Timeout: dialTimeout}).Dial("tcp", address)
	if err != nil {
		return err
	}
	return c.Close()
}
