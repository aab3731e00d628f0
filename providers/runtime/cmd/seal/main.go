// Command seal is a standalone equivalent of kubectl steading seal, with the path and flags that existing scripts may rely on.
package main

import (
	"os"

	"github.com/alecthomas/kong"

	"github.com/steading-dev/steading/kubectl/command/sealing"
)

type cli struct {
	Recipient  []string `required:"" help:"The platform's age public key (age1...). Ask the operator for it." placeholder:"AGE1"`
	Tenant     string   `required:"" help:"Tenant that the context belongs to."`
	Context    string   `required:"" help:"Name of the context."`
	Server     string   `required:"" help:"URL of the API server, as in spec.server, or the value of spec.machine.endpoint." placeholder:"URL"`
	HostKey    []string `sep:"none" help:"Host key from spec.machine.hostKeys; repeat for each key. With this flag, standard input must be an SSH private key." placeholder:"KEY"`
	CA         string   `name:"ca" type:"existingfile" help:"PEM file with the CA bundle from spec.caBundle, or with the CA bundle of a docker daemon." placeholder:"FILE"`
	ClientCert string   `type:"existingfile" help:"PEM file with a client certificate. With this flag, standard input must be the certificate's private key instead of a token." placeholder:"FILE"`
}

func main() {
	c := &cli{}
	k := kong.Parse(c, kong.Name("seal"), kong.UsageOnError(),
		kong.Description("Encrypts a context's credential. Reads the token, or a client certificate's key, from standard input."))
	k.FatalIfErrorf(sealing.Request(*c).Seal(os.Stdin, os.Stdout))
}
