package local

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"k8s.io/client-go/util/keyutil"

	"github.com/steading-dev/steading/agent/flush"
	"github.com/steading-dev/steading/local/internal/subnet"
)

// The files of a durable plane that a later start cannot recreate.
const (
	// startedFile exists once the first start has finished.
	startedFile = "started"
	// subnetFile contains the number of a real node's subnet.
	subnetFile = "subnet"
	// portsFolder has a file for each port that is part of a URL.
	portsFolder = "ports"

	authorityFolder = "pki/authority"
	signingKeyFile  = "pki/sa.key"
	verifyKeyFile   = "pki/sa.pub"
	etcdFolder      = "etcd"
)

// ErrDamaged means that a plane cannot resume, because a part of its state is missing or corrupt. Another attempt would fail too.
var ErrDamaged = errors.New("the state is damaged")

// HasStarted reports whether a directory holds a durable plane that has finished its first start.
func HasStarted(dir string) bool { return exists(filepath.Join(dir, startedFile)) }

// WriteDurably replaces the file name below dir, and flushes it together with the directories in between.
func WriteDurably(dir, name string, content []byte) error {
	if err := writePrivate(filepath.Join(dir, name), content); err != nil {
		return err
	}
	return flush.Paths(dir, []string{name})
}

// recordStart flushes the plane's keys, and then records that the plane can resume.
func (p *Plane) recordStart() error {
	if p.subnet != nil {
		if err := WriteDurably(p.dir, subnetFile, []byte(strconv.Itoa(p.subnet.Number()))); err != nil {
			return err
		}
		if err := p.subnet.Keep(p.file(subnetFile)); err != nil {
			return err
		}
	}
	if err := flush.Paths(p.dir, []string{authorityFolder + "/tls.crt", authorityFolder + "/tls.key", signingKeyFile, verifyKeyFile, etcdFolder}); err != nil {
		return err
	}
	return WriteDurably(p.dir, startedFile, nil)
}

// checkState returns [ErrDamaged] if a file that the plane needs to resume is missing or invalid. Only etcd can check the content of its
// own files: see [Plane.resumeEtcd].
func (p *Plane) checkState(node Node) error {
	_, err := tls.LoadX509KeyPair(p.file(authorityFolder+"/tls.crt"), p.file(authorityFolder+"/tls.key"))
	checks := map[string]error{authorityFolder: err}
	_, checks[signingKeyFile] = keyutil.PrivateKeyFromFile(p.file(signingKeyFile))
	_, checks[verifyKeyFile] = keyutil.PublicKeysFromFile(p.file(verifyKeyFile))
	numbers := []string{portsFolder + "/" + string(KubeAPIServer)}
	if node == NodeContainerd {
		numbers = append(numbers, subnetFile, "registry/"+registryPortFile)
	}
	for _, name := range numbers {
		_, checks[name] = readNumber(p.file(name))
	}
	// Without a log, etcd would start with an empty database.
	switch logs, err := os.ReadDir(p.file(etcdFolder + "/member/wal")); {
	case err != nil:
		checks[etcdFolder] = err
	case !slices.ContainsFunc(logs, func(e fs.DirEntry) bool { return filepath.Ext(e.Name()) == ".wal" }):
		checks[etcdFolder] = errors.New("the write-ahead log is missing")
	}
	for _, name := range slices.Sorted(maps.Keys(checks)) {
		switch err := checks[name]; {
		case errors.Is(err, fs.ErrPermission):
			return err
		case err != nil:
			return fmt.Errorf("%w: %s: %w", ErrDamaged, name, err)
		}
	}
	return nil
}

func readNumber(file string) (int, error) {
	text, err := os.ReadFile(file) //nolint:gosec // The plane wrote this file.
	if err != nil {
		return 0, err
	}
	return strconv.Atoi(strings.TrimSpace(string(text)))
}

// resumeEtcd starts etcd with its earlier data. etcd also exits for reasons such as a full disk, so the data counts as damaged only if etcd
// starts with an empty directory, and then exits again with the data.
func (p *Plane) resumeEtcd(ctx context.Context) (string, error) {
	const trial = "etcd-trial"
	url, err := p.startEtcd(ctx, etcdFolder)
	if !errors.Is(err, errExited) {
		return url, err
	}
	_, trialErr := p.startEtcd(ctx, trial)
	if trialErr == nil {
		trialErr = p.Supervisor.Remove(trial)
	}
	if errors.Join(trialErr, os.RemoveAll(p.file(trial))) != nil {
		return "", err
	}
	url, err = p.startEtcd(ctx, etcdFolder)
	if errors.Is(err, errExited) {
		return "", fmt.Errorf("%w: etcd cannot read its data: see plane/logs/etcd.log among the platform's files", ErrDamaged)
	}
	return url, err
}

// reserveSubnet reserves a free subnet, or the earlier subnet of a plane that resumes. Its IP addresses are part of image names and Services.
func (p *Plane) reserveSubnet(ctx context.Context) (*subnet.Subnet, error) {
	if !p.resumes {
		return subnet.New(p.warn)
	}
	n, err := readNumber(p.file(subnetFile))
	if err != nil {
		return nil, err
	}
	return subnet.Reclaim(ctx, n)
}

// KeptPort is like [Plane.ReservePort], but a durable plane gets the same port for a name each time that it resumes.
func (p *Plane) KeptPort(ctx context.Context, name string) (int, error) {
	if !p.durable {
		return p.ports.reserve()
	}
	return p.ports.keep(ctx, p.dir, portsFolder+"/"+name)
}

// authority returns the CA in a folder. It creates the CA unless the plane resumes with a valid one.
func (p *Plane) authority(folder, name string) (*authority, error) {
	cert, _ := os.ReadFile(p.file(folder + "/tls.crt")) // Both files are missing at the first start.
	key, _ := os.ReadFile(p.file(folder + "/tls.key"))
	if ca, err := parseAuthority(pair{cert: cert, key: key}); err == nil {
		return ca, nil
	}
	ca, err := newAuthority(name)
	if err != nil || !p.durable {
		return ca, err
	}
	key, err = keyPEM(ca.key)
	if err != nil {
		return nil, err
	}
	return ca, pair{cert: ca.pem, key: key}.write(p.file(folder), ca.pem)
}
