// Package s3 runs Steading's object store as a process with one bucket, for tests and benchmarks.
package s3

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"net"
	"path/filepath"
	"strconv"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/toolchain"
)

// component is the server's name in its supervisor.
const component = "s3"

// Options of a server.
type Options struct {
	// Dir holds the objects and the log. A new server keeps the objects that are already there.
	Dir string
	// Address is the address to listen on. Port 0 selects a free port. The default is 127.0.0.1:0.
	Address string
	// Durable runs the server as the platform's object store runs. By default it neither flushes uploads nor keeps space free.
	Durable bool
	// Binary is the path of the server's binary. The default is the server of this source tree.
	Binary string
	// Env holds further variables of the server, as KEY=value.
	Env []string
	// Progress gets progress lines while the server is first built. Optional.
	Progress func(string)
}

// A Server is an S3 server that uses plain HTTP. It exits with this process at the latest.
type Server struct {
	Endpoint, Region, Bucket, AccessKeyID, SecretAccessKey string
	// Objects is the folder that holds the bucket's objects as files.
	Objects string

	supervisor  *local.Supervisor
	releasePort func()
}

// Start starts a server and creates its bucket.
func Start(ctx context.Context, o Options) (*Server, error) {
	s := &Server{Region: "us-east-1", Bucket: "backups", AccessKeyID: "steading", SecretAccessKey: rand.Text()}
	if err := s.start(ctx, o); err != nil {
		s.Stop()
		return nil, fmt.Errorf("cannot start an S3 server: %w", err)
	}
	return s, nil
}

func (s *Server) start(ctx context.Context, o Options) error {
	tools, err := local.BuildTools(ctx, o.Progress, toolchain.S3)
	if err != nil {
		return err
	}
	dir, err := filepath.Abs(o.Dir)
	if err != nil {
		return err
	}
	address, err := s.reserve(cmp.Or(o.Address, "127.0.0.1:0"))
	if err != nil {
		return err
	}
	s.Endpoint, s.Objects = "http://"+address, filepath.Join(dir, "buckets", s.Bucket)
	transport, err := minio.DefaultTransport(false)
	if err != nil {
		return err
	}
	transport.Proxy = nil
	client, err := minio.New(address, &minio.Options{
		Creds: credentials.NewStaticV4(s.AccessKeyID, s.SecretAccessKey, ""), Region: s.Region, MaxRetries: 1, Transport: transport,
	})
	if err != nil {
		return err
	}
	if s.supervisor, err = local.NewSupervisor(dir); err != nil {
		return err
	}
	err = s.supervisor.Start(ctx, local.Component{
		Name: component, Path: cmp.Or(o.Binary, tools.Path(toolchain.S3)),
		Args: []string{"-dir=" + dir, "-listen=" + address, "-plain=" + strconv.FormatBool(!o.Durable)},
		Env:  append([]string{"AWS_ACCESS_KEY_ID=" + s.AccessKeyID, "AWS_SECRET_ACCESS_KEY=" + s.SecretAccessKey}, o.Env...),
		Ready: func(ctx context.Context) error {
			_, err := client.ListBuckets(ctx)
			return err
		},
	})
	if err != nil {
		return err
	}
	if exists, err := client.BucketExists(ctx, s.Bucket); exists || err != nil {
		return err
	}
	return client.MakeBucket(ctx, s.Bucket, minio.MakeBucketOptions{})
}

func (s *Server) reserve(address string) (string, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil || port != "0" {
		return address, err
	}
	var free int
	free, s.releasePort, err = local.ReservePort()
	return net.JoinHostPort(host, strconv.Itoa(free)), err
}

// Pid returns the server's process ID.
func (s *Server) Pid() int { return s.supervisor.Pid(component) }

// Stop stops the server. Its objects are kept.
func (s *Server) Stop() {
	if s.supervisor != nil {
		s.supervisor.Close()
	}
	if s.releasePort != nil {
		s.releasePort()
	}
}
