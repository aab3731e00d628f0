// Command external-dns behaves like the upstream external-dns with --source=crd --registry=txt --policy=sync --provider=rfc2136, using that
// project's source, planner, registry and provider. It has its own control loop, because the upstream loop is in a package that links the
// clients of two dozen cloud providers.
//
//	external-dns KUBECONFIG NAMESERVER ZONE
package main

import (
	"context"
	"log"
	"net/netip"
	"os"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/external-dns/endpoint"
	"sigs.k8s.io/external-dns/plan"
	"sigs.k8s.io/external-dns/provider/rfc2136"
	"sigs.k8s.io/external-dns/registry"
	"sigs.k8s.io/external-dns/source"
	"sigs.k8s.io/external-dns/source/wrappers"
)

var recordTypes = []string{endpoint.RecordTypeA, endpoint.RecordTypeAAAA, endpoint.RecordTypeCNAME}

func main() {
	if len(os.Args) != 4 {
		log.Fatal("usage: external-dns KUBECONFIG NAMESERVER ZONE")
	}
	from, err := newSource(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	to, err := newRegistry(os.Args[2], os.Args[3])
	if err != nil {
		log.Fatal(err)
	}
	for range time.Tick(time.Second) {
		if err := sync(context.Background(), from, to); err != nil {
			log.Print(err)
		}
	}
}

func newSource(kubeconfig string) (source.Source, error) {
	const kind = "DNSEndpoint"
	kube, err := source.NewKubeClient(kubeconfig, "", time.Minute)
	if err != nil {
		return nil, err
	}
	client, scheme, err := source.NewCRDClientForAPIVersionKind(kube, kubeconfig, "", "externaldns.k8s.io/v1alpha1", kind)
	if err != nil {
		return nil, err
	}
	crd, err := source.NewCRDSource(client, "", kind, "", labels.Everything(), scheme, false)
	if err != nil {
		return nil, err
	}
	return wrappers.WrapSources([]source.Source{crd}, wrappers.NewConfig())
}

func newRegistry(nameserver, zone string) (registry.Registry, error) {
	const unsigned, zoneTransfers, batchSize = true, true, 50
	server, err := netip.ParseAddrPort(nameserver)
	if err != nil {
		return nil, err
	}
	zones := []string{zone}
	provider, err := rfc2136.NewRfc2136Provider([]string{server.Addr().String()}, int(server.Port()), zones, unsigned, "", "", "", zoneTransfers,
		endpoint.NewDomainFilter(zones), false, 0, false, false, "", "", "", batchSize, rfc2136.TLSConfig{}, "disabled", nil)
	if err != nil {
		return nil, err
	}
	return registry.NewTXTRegistry(provider, "", "", "default", 0, "", recordTypes, nil, false, nil, "")
}

func sync(ctx context.Context, from source.Source, to registry.Registry) error {
	current, err := to.Records(ctx)
	if err != nil {
		return err
	}
	desired, err := from.Endpoints(ctx)
	if err != nil {
		return err
	}
	desired, err = to.AdjustEndpoints(desired)
	if err != nil {
		return err
	}
	p := plan.Plan{Current: current, Desired: desired, Policies: []plan.Policy{&plan.SyncPolicy{}}, ManagedRecords: recordTypes, OwnerID: to.OwnerID()}
	if changes := p.Calculate().Changes; changes.HasChanges() {
		return to.ApplyChanges(ctx, changes)
	}
	return nil
}
