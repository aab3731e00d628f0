package build

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"time"

	"github.com/steading-dev/steading/agent/builder"
	"github.com/steading-dev/steading/agent/filesync"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
)

// inCluster reports whether a recipe's image is built by the builder in the cluster. An image with dev container features is always built
// locally, because it requires the devcontainer CLI and docker.
func (b *Builder) inCluster(r Recipe) bool { return b.Cluster != nil && r.DevContainer == "" }

// digestOf returns the image's digest, or "" if the image is not in the registry. It does not start a stopped builder.
func (c *Cluster) digestOf(ctx context.Context, r Recipe, tag string) (string, error) {
	claim, err := c.ownClaim(ctx)
	if err != nil {
		return "", err
	}
	found, err := client.RequestImage(ctx, c.Caller, claim, runtimev1.ImageRequest{Name: r.Image, Tag: tag})
	return found.Digest, err
}

// A remoteJob builds one image in the builder, for all platforms.
type remoteJob struct {
	Recipe

	cluster   *Cluster
	pod       containercmd.BuilderPod
	platforms []string
	afresh    bool
	log       io.Writer
}

var errStepFailed = errors.New("the build failed: see its output above")

func (c *Cluster) stepFailed() error {
	if c.Network == nil {
		return errStepFailed
	}
	return fmt.Errorf("%w. The builder's network is isolated: if a connection to a private IP address timed out, permit it with --allow", errStepFailed)
}

// orDocker returns an error message suffix that suggests --builder docker, or "" if the command does not have that flag.
func (c *Cluster) orDocker() string {
	if c.WithoutDocker {
		return ""
	}
	return ", or build with --builder docker"
}

// run transfers the build contexts, builds the image, and requests the push from the platform. It returns the digest.
func (j remoteJob) run(ctx context.Context, tag string, onSent func()) (digest string, err error) {
	job, agents, err := j.job()
	if err != nil {
		return "", err
	}
	j.pod, err = j.cluster.runningPod(ctx)
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	// open does not block, so the connections for the file transfer and for the build are established concurrently.
	files, runner := filesync.NewClient(j.open(ctx, builder.Receive)), j.open(ctx, builder.Run)
	defer files.Close()  //nolint:errcheck // By then, the connection only holds the lock.
	defer runner.Close() //nolint:errcheck // By then, the job has finished or failed.
	job.Modes, err = j.send(ctx, files)
	if err != nil {
		return "", err
	}
	onSent()
	result, err := j.submit(ctx, runner, job, agents)
	if err == nil && len(j.Copies) > 0 {
		layer := j.open(ctx, builder.Run)
		defer layer.Close() //nolint:errcheck // By then, the job has finished or failed.
		result, err = j.submit(ctx, layer, j.layerJob(result), nil)
	}
	if err != nil {
		return "", err
	}
	return result.Digest, j.push(ctx, tag, result.Digest)
}

func (j remoteJob) open(ctx context.Context, step builder.Step) io.ReadWriteCloser {
	return j.pod.Run(ctx, step.CommandFor(j.Image))
}

// send transfers the files and returns the file modes for the job. It leaves a file sync round open, whose lock prevents another build of
// the image from replacing the files.
func (j remoteJob) send(ctx context.Context, files *filesync.Client) (map[string]fs.FileMode, error) {
	begun := make(chan error, 1)
	go func() { begun <- files.Begin() }() // Fetch the builder's file list while listing the local files.
	wanted, modes, err := j.wanted(ctx)
	if err != nil {
		return nil, err
	}
	if j.cluster.WithoutGit {
		dropGitFiles(wanted)
	}
	began := time.Now()
	if err := <-begun; err != nil {
		return nil, j.cluster.connectionLostError(ctx, j.pod, err)
	}
	sent, err := mirror(files, wanted)
	if errors.Is(err, filesync.ErrReadFailed) {
		return nil, err
	}
	if err != nil {
		return nil, j.cluster.connectionLostError(ctx, j.pod, err)
	}
	_, _ = fmt.Fprintf(j.log, "sent %d of %d files (%s) in %.1fs\n", sent.files, sent.of, terminal.Bytes(sent.bytes), time.Since(began).Seconds())
	return modes, nil
}

func (j remoteJob) submit(ctx context.Context, conn io.ReadWriter, job builder.Job, agents sshAgents) (builder.Result, error) {
	result, err := builder.RunJob(conn, job, j.log, agents.answer)
	switch {
	case err != nil:
		return result, j.cluster.connectionLostError(ctx, j.pod, err)
	case result.Limit != "":
		return result, j.cluster.overLimit(result.Limit)
	case result.Digest == "":
		return result, j.cluster.stepFailed()
	default:
		return result, nil
	}
}

func (j remoteJob) push(ctx context.Context, tag, digest string) error {
	claim, err := j.cluster.ownClaim(ctx)
	if err != nil {
		return err
	}
	_, _ = fmt.Fprintln(j.log, "pushing to", j.Repository)
	_, err = client.RequestImage(ctx, j.cluster.Caller, claim, runtimev1.ImageRequest{Name: j.Image, Tag: tag, Digest: digest})
	return err
}
