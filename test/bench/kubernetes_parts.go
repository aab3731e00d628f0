package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/modelcontextprotocol/go-sdk/mcp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/bench/figures"
	"github.com/steading-dev/steading/test/harness"
)

var (
	chainOfThree = shape{Count: 3, Chained: true, Checked: true, Volumes: true}
	bothSides    = []side{withKubectl, withSteading}
)

// digest is a script that prints a checksum of the names and contents of the files in the working directory.
const digest = "find . -type f | sort | xargs md5sum | md5sum"

func (k *kubernetesRun) parts() map[string]func(context.Context) error {
	return map[string]func(context.Context) error{
		"first": k.firstAndDelete, "agent": k.agent, "cp": k.copyFiles, "distant": k.distant, "clone": k.clone,
		"change": func(ctx context.Context) error {
			return k.changes(ctx, figures.Change, k.newStack(withSteading, chainOfThree), k.newStack(withKubectl, chainOfThree))
		},
		"unchecked": func(ctx context.Context) error {
			unchecked := shape{Count: 3, Chained: true, Volumes: true}
			return k.changes(ctx, figures.UncheckedChange, k.newStack(withSteading, unchecked), k.newStack(withKubectl, unchecked))
		},
		"variables": func(ctx context.Context) error {
			with, without := shape{Count: 6, Checked: true, Variables: true}, shape{Count: 6, Checked: true}
			return k.changes(ctx, figures.ChangeWithVariables, k.newStack(withSteading, with), k.newStack(withSteading, without))
		},
		"chain": func(ctx context.Context) error {
			return k.starts(ctx, figures.ChainOfEight, shape{Count: 8, Chained: true, Checked: true})
		},
		"flat": func(ctx context.Context) error {
			return k.starts(ctx, figures.ThirtyServices, shape{Count: 30, Checked: true})
		},
	}
}

func (k *kubernetesRun) warmUp(ctx context.Context) error {
	for _, on := range bothSides {
		if _, err := k.newStack(on, shape{Count: 1, Checked: true}).deploy(ctx); err != nil {
			return err
		}
	}
	return nil
}

// startAlone times the first start of a stack, and stops the stack so that its health checks do not slow down the next run.
func (k *kubernetesRun) startAlone(ctx context.Context, on side, of shape) (time.Duration, error) {
	took, err := k.newStack(on, of).deploy(ctx)
	if err != nil {
		return 0, err
	}
	return took, k.stopAll(ctx)
}

func (k *kubernetesRun) starts(ctx context.Context, row figures.Wait, of shape) error {
	var times pair
	for _, on := range slices.Repeat(bothSides, k.rounds) {
		took, err := k.startAlone(ctx, on, of)
		if err != nil {
			return err
		}
		times.add(on, took)
	}
	return k.record(row, times)
}

// firstAndDelete keeps the row of the starts even if a deletion returns too early.
func (k *kubernetesRun) firstAndDelete(ctx context.Context) error {
	var starts, deletions pair
	var leftovers error
	for _, on := range slices.Repeat(bothSides, k.rounds) {
		s := k.newStack(on, chainOfThree)
		took, err := s.deploy(ctx)
		if err != nil {
			return err
		}
		starts.add(on, took)
		took, err = k.timed(ctx, "deleting "+s.Namespace, func() error { return s.remove(ctx) })
		if err != nil {
			return err
		}
		deletions.add(on, took)
		k.running = nil
		leftovers = errors.Join(leftovers, k.expectEmpty(ctx, s.Namespace))
	}
	k.plainStarts = starts.baseline
	if err := errors.Join(k.record(figures.ChainOfThree, starts), leftovers); err != nil {
		return err
	}
	return k.record(figures.Deletion, deletions)
}

func (k *kubernetesRun) expectEmpty(ctx context.Context, namespace string) error {
	pods, claims := &corev1.PodList{}, &corev1.PersistentVolumeClaimList{}
	err := errors.Join(k.admin.List(ctx, pods, client.InNamespace(namespace)), k.admin.List(ctx, claims, client.InNamespace(namespace)))
	if len(pods.Items)+len(claims.Items) > 0 {
		return fmt.Errorf("%s has %d pods and %d volumes after its deletion", namespace, len(pods.Items), len(claims.Items))
	}
	return err
}

// changes creates two stacks, and changes them in turn.
func (k *kubernetesRun) changes(ctx context.Context, row figures.Wait, ours, baseline *timedStack) error {
	var times pair
	for range 1 + k.rounds {
		other, err := baseline.deploy(ctx)
		if err != nil {
			return err
		}
		took, err := ours.deploy(ctx)
		if err != nil {
			return err
		}
		times = pair{append(times.ours, took), append(times.baseline, other)}
	}
	return k.record(row, pair{times.ours[1:], times.baseline[1:]})
}

// agent times the MCP tool create_environment, for an image without a command. The baseline has a volume, as every environment has a home.
func (k *kubernetesRun) agent(ctx context.Context) error {
	line := fmt.Sprintf("mcp -n %s --max-environments %d", names.TenantNamespace(stackTenant), maxKubernetesRounds)
	agent, err := connectAgent(ctx, &mcp.CommandTransport{Command: k.plugin.command(ctx, k.Plane.Dir(), line)})
	if err != nil {
		return err
	}
	defer agent.Close() //nolint:errcheck // The measurement is complete.
	var times pair
	for range k.rounds {
		other, err := k.startAlone(ctx, withKubectl, shape{Count: 1, Volumes: true})
		if err != nil {
			return err
		}
		s := k.newStack(withSteading, shape{})
		took, err := k.timed(ctx, "create_environment", func() error {
			return callAnyTool(ctx, agent, "create_environment", harness.Arguments{"name": s.name, "image": k.image})
		})
		if err := errors.Join(err, os.MkdirAll(s.folder, 0o700)); err != nil {
			return err
		}
		if err := errors.Join(s.plugin(ctx, "exec stack/NAME -- true"), k.stopAll(ctx)); err != nil {
			return err
		}
		times = pair{append(times.ours, took), append(times.baseline, other)}
	}
	return k.record(figures.AgentCreation, times)
}

// clone compares a clone from a backup with a plain first start and a copy of the data inside a container.
func (k *kubernetesRun) clone(ctx context.Context) error {
	for len(k.plainStarts) < k.rounds {
		took, err := k.startAlone(ctx, withKubectl, chainOfThree)
		if err != nil {
			return err
		}
		k.plainStarts = append(k.plainStarts, took)
	}
	seed := k.newStack(withSteading, chainOfThree)
	if _, err := seed.deploy(ctx); err != nil {
		return err
	}
	want, err := seed.shell(ctx, "dd if=/dev/urandom of=/data/file bs=1M count=50; md5sum /data/file")
	if err := errors.Join(err, k.settle(ctx), seed.plugin(ctx, "backup stack/NAME --name seed")); err != nil {
		return err
	}
	var times pair
	for round := range k.rounds {
		copying, err := k.timed(ctx, "cp -a", func() error {
			_, err := seed.shell(ctx, fmt.Sprintf("cp -a /data /tmp/copy%d; sync /tmp/copy%[1]d/file", round))
			return err
		})
		if err != nil {
			return err
		}
		s := k.newStack(withSteading, chainOfThree)
		took, err := k.timed(ctx, "clone", func() error { return seed.plugin(ctx, "clone stack/NAME "+s.name+" --from seed") })
		if err := errors.Join(err, os.MkdirAll(s.folder, 0o700)); err != nil {
			return err
		}
		if err := errors.Join(s.expect(ctx, "md5sum /data/file", want), k.settle(ctx), s.stop(ctx)); err != nil {
			return err
		}
		k.running = []*timedStack{seed}
		times = pair{append(times.ours, took), append(times.baseline, k.plainStarts[round]+copying)}
	}
	return k.record(figures.CloneFromBackup, times)
}

// copyFiles compares cp with tar through kubectl exec, into and out of the same container.
func (k *kubernetesRun) copyFiles(ctx context.Context) error {
	s := k.newStack(withSteading, shape{Count: 1, Checked: true, Volumes: true})
	if _, err := s.deploy(ctx); err != nil {
		return err
	}
	bash := func(script string) (string, error) { return k.bash.run(ctx, s.folder, "-eo pipefail -c", script) }
	pods := &corev1.PodList{}
	err := errors.Join(k.admin.List(ctx, pods, client.InNamespace(s.Namespace)), writeFiles(filepath.Join(s.folder, "files"), sourceFiles(3000)))
	if err != nil || len(pods.Items) != 1 {
		return errors.Join(err, fmt.Errorf("cannot prepare the copies in %s, which has %d pods", s.Namespace, len(pods.Items)))
	}
	want, err := bash("cd files; " + digest)
	if err != nil {
		return err
	}
	exec := fmt.Sprintf("'%s' exec -n %s %s", k.Kubectl(), s.Namespace, pods.Items[0].Name)
	cp := fmt.Sprintf("'%s' cp -q --service web", k.plugin.program)
	var in, out pair
	for i, on := range slices.Repeat(bothSides, k.rounds) {
		dir := fmt.Sprint("copy", i)
		upload := fmt.Sprintf("%s ./files stack/%s:/data/%s", cp, s.name, dir)
		download := fmt.Sprintf("%s stack/%s:/data/%s ./%[3]s", cp, s.name, dir)
		if on == withKubectl {
			upload = fmt.Sprintf("tar -C files -cf - . | %s -i -- sh -ec 'mkdir /data/%s; tar -C /data/%[2]s -xf -'", exec, dir)
			download = fmt.Sprintf("mkdir %s; %s -- tar -C /data/%[1]s -cf - . | tar -C %[1]s -xf -", dir, exec)
		}
		for _, step := range []struct {
			script string
			times  *pair
		}{{upload, &in}, {download, &out}} {
			took, err := k.timed(ctx, step.script, func() error {
				_, err := bash(step.script)
				return err
			})
			if err != nil {
				return err
			}
			step.times.add(on, took)
		}
		if have, err := bash("cd " + dir + "; " + digest); err != nil || have != want {
			return errors.Join(err, fmt.Errorf("the files in %s differ from the originals after both copies", dir))
		}
	}
	return errors.Join(k.record(figures.CopyIn, in), k.record(figures.CopyOut, out))
}
