// Command seal is a standalone equivalent of kubectl steading seal, with the path and flags that existing scripts may rely on.
package main

import (
	"os"

	"github.com/alecthomas/kong"

	"github.com/steading-dev/steading/kubectl/sealing"
)

type cli struct {
	Recipient  []string `required:"" help:"Recipient of the platform, age1... The operator tells it." placeholder:"AGE1"`
	Tenant     string   `required:"" help:"Tenant that the context belongs to."`
	Context    string   `required:"" help:"Name of the context."`
	Server     string   `required:"" help:"Address of the API server, as in spec.server, or spec.machine.endpoint." aliases:"endpoint" placeholder:"URL"`
	HostKey    []string `sep:"none" help:"Each of spec.machine.hostKeys. What is read is an SSH private key then." placeholder:"KEY"`
	CA         string   `name:"ca" type:"existingfile" help:"File with the CA bundle, PEM, that spec.caBundle has, or that of a docker daemon." placeholder:"FILE"`
	ClientCert string   `type:"existingfile" help:"File with a client certificate, PEM. What is read is its key then, instead of a token." placeholder:"FILE"`
}

func main() {
	c := &cli{}
	k := kong.Parse(c, kong.Name("seal"), kong.UsageOnError(),
		kong.Description("Makes the ciphertext of a context's credential. Reads the token, or a client certificate's key, from standard input."))
	k.FatalIfErrorf(sealing.Request(*c).Seal(os.Stdin, os.Stdout))
}
