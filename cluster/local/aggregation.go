package local

import "strconv"

// frontProxy is the name under which the API server calls aggregated APIs.
const frontProxy = "front-proxy"

// makeFrontProxy uses an authority of its own, because whoever has this certificate can claim to be any user.
func (p *Plane) makeFrontProxy() error {
	ca, err := newAuthority(frontProxy + "-ca")
	if err != nil {
		return err
	}
	c, err := ca.client(frontProxy)
	if err != nil {
		return err
	}
	return c.write(p.file("pki/"+frontProxy), ca.pem)
}

// forAggregation returns the arguments that let kube-apiserver proxy to aggregated APIs.
func (p *Plane) forAggregation() []string {
	cert, key, ca := p.tls(frontProxy)
	return []string{
		"--proxy-client-cert-file=" + cert, "--proxy-client-key-file=" + key,
		"--requestheader-client-ca-file=" + ca, "--requestheader-allowed-names=" + frontProxy,
		"--requestheader-username-headers=X-Remote-User", "--requestheader-group-headers=X-Remote-Group",
		"--requestheader-extra-headers-prefix=X-Remote-Extra-",
		// It calls real pods directly, since it runs beside no kube-proxy. Processes have ExternalName Services, which that rules out.
		"--enable-aggregator-routing=" + strconv.FormatBool(p.subnet != nil),
	}
}
