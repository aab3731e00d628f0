// Command cert-manager runs the cert-manager controllers that obtain certificates from a ClusterIssuer by ACME. It exists because the
// upstream command is not part of cert-manager's Go module. Challenges are checked only at the given name server.
//
//	cert-manager KUBECONFIG NAMESERVER [SOLVER-IMAGE]
//
// With flags instead of arguments, it acts as the binary of the solver image, which serves one HTTP-01 challenge.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"time"

	"github.com/cert-manager/cert-manager/pkg/controller"
	_ "github.com/cert-manager/cert-manager/pkg/controller/acmechallenges"
	_ "github.com/cert-manager/cert-manager/pkg/controller/acmeorders"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/acme"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/approver"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/issuing"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/keymanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/readiness"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/requestmanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/revisionmanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/trigger"
	_ "github.com/cert-manager/cert-manager/pkg/controller/clusterissuers"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/acme"
	"github.com/cert-manager/cert-manager/pkg/issuer/acme/http/solver"
	"github.com/cert-manager/cert-manager/pkg/logs"
)

// workers is the number of workers for each controller. It is cert-manager's default.
const workers = 5

func main() {
	s := &solver.HTTP01Solver{}
	flag.IntVar(&s.ListenPort, "listen-port", 0, "port of the solver")
	flag.StringVar(&s.Domain, "domain", "", "host of the challenge")
	flag.StringVar(&s.Token, "token", "", "token of the challenge")
	flag.StringVar(&s.Key, "key", "", "answer to the challenge")
	flag.Parse()
	if s.ListenPort != 0 {
		log.Fatal(s.Listen(logs.Log))
	}
	if flag.NArg() < 2 {
		log.Fatal("usage: cert-manager KUBECONFIG NAMESERVER [SOLVER-IMAGE]")
	}
	log.Fatal(run(context.Background(), flag.Arg(0), flag.Arg(1), flag.Arg(2)))
}

func run(ctx context.Context, kubeconfig, nameserver, solverImage string) error {
	challenges := controller.ACMEOptions{
		DNS01Nameservers: []string{nameserver}, DNS01CheckRetryPeriod: time.Second,
		HTTP01SolverNameservers: []string{nameserver}, HTTP01SolverImage: solverImage, ACMEHTTP01SolverRunAsNonRoot: true,
	}
	factory, err := controller.NewContextFactory(ctx, controller.ContextOptions{
		Kubeconfig:         kubeconfig,
		IssuerOptions:      controller.IssuerOptions{ClusterResourceNamespace: "kube-system"},
		ACMEOptions:        challenges,
		CertificateOptions: controller.CertificateOptions{CertificateRequestMinimumBackoffDuration: time.Hour},
		SchedulerOptions:   controller.SchedulerOptions{MaxConcurrentChallenges: 60},
	})
	if err != nil {
		return err
	}
	shared, err := factory.Build()
	if err != nil {
		return err
	}
	ended := make(chan error)
	for name, build := range controller.Known() {
		c, err := build(factory)
		if err != nil {
			return fmt.Errorf("cannot build the controller %s: %w", name, err)
		}
		go func() { ended <- c.Run(workers, ctx) }()
	}
	shared.SharedInformerFactory.Start(ctx.Done())
	shared.KubeSharedInformerFactory.Start(ctx.Done())
	shared.HTTP01ResourceMetadataInformersFactory.Start(ctx.Done())
	return <-ended
}
