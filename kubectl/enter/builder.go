package enter

import (
	"context"
	"errors"
	"io"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// An ImageRequest names an image of a builder. With a digest, it asks the platform to push that image.
type ImageRequest struct {
	Name   string `json:"name"`
	Tag    string `json:"tag"`
	Digest string `json:"digest,omitempty"`
}

// A BuiltImage is where the platform keeps an image of a builder. It has no digest if the registry lacks the tag.
type BuiltImage struct {
	Repository string `json:"repository"`
	Digest     string `json:"digest"`
}

// AskForImage has provider-runtime look an image of a builder up, or push it. Only a push needs a builder that runs.
func AskForImage(ctx context.Context, c *client.Client, builder *steading.Environment, image ImageRequest) (BuiltImage, error) {
	answer, err := requestAccess(ctx, c, builder.Namespace, "builder "+builder.Name, requestSpec{Environment: builder.Name, Type: "Image", Image: &image})
	if err != nil {
		return BuiltImage{}, err
	}
	if answer.Image == nil {
		return BuiltImage{}, errors.New("the platform's answer has no image")
	}
	return *answer.Image, nil
}

// A BuilderPod is a builder's pod as it was read.
type BuilderPod struct {
	*corev1.Pod
	// Container is BuildKit's. It is zero until the kubelet tells of it.
	Container corev1.ContainerStatus

	login func(context.Context) (*client.Client, error)
}

// BuilderPod fails with an error of [Lacks] while there is none.
func (s *Stack) BuilderPod(ctx context.Context) (BuilderPod, error) {
	p, err := s.servicePod(ctx, "")
	found := BuilderPod{Pod: &p.Pod, login: s.login}
	for _, c := range p.Status.ContainerStatuses {
		if c.Name == names.RuntimeContainer {
			found.Container = c
		}
	}
	return found, err
}

// Run connects to a command of the agent. The connection lasts until it is closed or ctx ends.
func (b BuilderPod) Run(ctx context.Context, command []string) io.ReadWriteCloser {
	via, err := b.login(ctx) // A build can outlast a token.
	if err != nil {
		return brokenConn{err}
	}
	return pod{Pod: *b.Pod, via: via}.converse(ctx, names.RuntimeContainer, command)
}

// A brokenConn tells its error as an exec does that cannot begin.
type brokenConn struct{ err error }

func (b brokenConn) Read([]byte) (int, error)  { return 0, b.err }
func (b brokenConn) Write([]byte) (int, error) { return 0, b.err }
func (b brokenConn) Close() error              { return nil }
