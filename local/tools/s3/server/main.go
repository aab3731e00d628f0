// Command server serves a directory over S3, using the Versity gateway as a library. The gateway's own command is not used, because it also
// links a test suite and cloud backends, which take a long time to compile.
//
//	AWS_ACCESS_KEY_ID=... AWS_SECRET_ACCESS_KEY=... server FOLDER ADDRESS
package main

import (
	"context"
	"errors"
	"log"
	"os"
	"path/filepath"

	"github.com/versity/versitygw/backend/meta"
	"github.com/versity/versitygw/backend/posix"
	"github.com/versity/versitygw/embedgw"
)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: server FOLDER ADDRESS")
	}
	log.Fatal(serve(os.Args[1], os.Args[2]))
}

func serve(dir, address string) error {
	// Metadata goes into files, since not every file system has extended attributes.
	buckets, metadata := filepath.Join(dir, "buckets"), filepath.Join(dir, "metadata")
	if err := errors.Join(os.MkdirAll(buckets, 0o700), os.MkdirAll(metadata, 0o700)); err != nil {
		return err
	}
	sidecar, err := meta.NewSideCar(metadata)
	if err != nil {
		return err
	}
	backend, err := posix.New(buckets, sidecar, posix.PosixOpts{SideCarDir: metadata, ValidateBucketNames: true})
	if err != nil {
		return err
	}
	return embedgw.RunVersityGW(context.Background(), backend, &embedgw.Config{
		RootUserAccess: os.Getenv("AWS_ACCESS_KEY_ID"), RootUserSecret: os.Getenv("AWS_SECRET_ACCESS_KEY"),
		Ports: []string{address}, MaxConnections: 1000, MaxRequests: 1000, MultipartMaxParts: 10000, Quiet: true,
	})
}
