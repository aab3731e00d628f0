package up

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/variablegroup"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// A comparison finds the differences between a translated project and the stored claim.
type comparison struct {
	caller *client.Client
	stored *steading.Environment
	stack  *compose.Stack
	// objects caches the data of the Secrets and ConfigMaps that the claim refers to. The data of an unreadable object is nil.
	objects map[steading.VariablesFrom]map[string][]byte
	// unverified names the settings that could not be compared.
	unverified []string
}

// check fails if the command's container, or a service that it depends on, differs in a setting that cannot be applied to a one-off
// command.
func (c *comparison) check(ctx context.Context, need containercmd.Need) error {
	needed := power.Needed(c.stack.Spec, []string{need.Service})
	for _, now := range c.stack.Spec.Services {
		if now.Name != need.Service && (need.NoDeps || isDerived(c.stack, now.Name) || !slices.Contains(needed, now.Name)) {
			continue
		}
		was := c.storedService(ctx, now.Name)
		if was.Name == "" {
			return c.refusal(need, now.Name, "the environment does not have "+now.Name)
		}
		keys := c.containerKeys(ctx, was, now)
		if now.Name != need.Service {
			keys = append(keys, c.processKeys(ctx, was, now, need.Files.Given())...)
			if c.hasOtherGroup(now.Name) {
				keys = append(keys, "environment")
			}
		}
		if len(keys) > 0 {
			slices.Sort(keys)
			return c.refusal(need, now.Name, fmt.Sprintf("%s differs from the last \"up\" in these settings: %s", now.Name, strings.Join(slices.Compact(keys), ", ")))
		}
	}
	return nil
}

// storedService returns a service of the stored claim with an entry for each variable of its group. If the group is unreadable, the names
// come from the project's files. The group's entry remains if the files no longer have all of them.
func (c *comparison) storedService(ctx context.Context, name string) steading.Service {
	s := containerOf(c.stored, name).Service
	env, values := variablegroup.Expand(s.Env, func(from steading.KeyReference) []byte { return c.data(ctx, from.VariablesFrom)[from.Key] })
	for i, v := range env {
		if value, isGrouped := values[v.Name]; isGrouped {
			env[i] = steading.ServiceVariable{Name: v.Name, Value: string(value)}
		}
	}
	s.Env = env
	if !losesVariables(s, c.stack) {
		s.Env, _ = variablegroup.Expand(env, func(steading.KeyReference) []byte { return c.stack.Groups[name].Encode() })
	}
	return s
}

// hasOtherGroup reports whether the project's files give a service's group other variable names than the stored claim does.
func (c *comparison) hasOtherGroup(service string) bool {
	name := c.stack.Groups[service].EntryName()
	return slices.ContainsFunc(containerOf(c.stored, service).Env, func(v steading.ServiceVariable) bool { return v.IsGroup() && v.Name != name })
}

func (c *comparison) refusal(need containercmd.Need, service, cause string) error {
	if service != need.Service {
		cause += fmt.Sprintf(", and %s depends on it", need.Service)
	}
	return fmt.Errorf("the command has not run, since %s.\nApply the files with kubectl steading up %s and the same flags. "+
		"Alternatively, use the settings of the last \"up\" with kubectl steading run %s %[2]s", cause, need.Service, client.NameOf(c.stored))
}

// containerKeys returns the compose keys of the differences that only a new container can apply.
func (c *comparison) containerKeys(ctx context.Context, was, now steading.Service) []string {
	sameFile := func(a, b steading.File) bool {
		return a.Path == b.Path && a.Executable == b.Executable && c.same(ctx, "files of "+now.Name, a.Content, a.From, b.Content, b.From)
	}
	sameMount := func(a, b steading.Mount) bool {
		a.Revision = b.Revision
		return a == b
	}
	needsImagesValue := func(name string) bool {
		return !slices.Contains(now.UnsetEnv, name) && !slices.ContainsFunc(now.Env, func(v steading.ServiceVariable) bool { return v.Name == name })
	}
	return differing(map[string]bool{
		"image":             was.Image == now.Image || strings.HasPrefix(was.Image, now.Image+"@"),
		"volumes":           slices.EqualFunc(was.Mounts, now.Mounts, sameMount),
		"a mounted file":    slices.EqualFunc(was.Files, now.Files, sameFile),
		"extra_hosts":       slices.Equal(was.ExtraHosts, now.ExtraHosts),
		"ulimits":           slices.Equal(was.Ulimits, now.Ulimits),
		"docker's resolver": was.DockerResolver == now.DockerResolver,
		"hostname":          was.Hostname == now.Hostname,
		"network_mode":      slices.Equal(was.Localhost, now.Localhost),
		"shm_size":          was.ShmSize == now.ShmSize,
		"resource limits":   was.Memory == now.Memory && equality.Semantic.DeepEqual(was.CPU, now.CPU),
		// A variable that is no longer unset needs its value from the image, which is not available here. A variable that has left
		// an unreadable group cannot be unset, because its name is unknown.
		"environment": !slices.ContainsFunc(was.UnsetEnv, needsImagesValue) && !slices.ContainsFunc(was.Env, steading.ServiceVariable.IsGroup),
		"user":        now.User != "" || was.User == "",
		"working_dir": now.WorkingDir != "" || was.WorkingDir == "",
	})
}

// processKeys returns the compose keys of the changed process settings. A one-off command can apply such changes to its own process, but
// not to another service.
//
// If note is true, variables that cannot be compared are recorded in c.unverified. The caller sets note when flags have selected the
// project files.
func (c *comparison) processKeys(ctx context.Context, was, now steading.Service, note bool) []string {
	what := ""
	if note {
		what = "variables of " + now.Name
	}
	sameVariable := func(a, b steading.ServiceVariable) bool {
		return a.Name == b.Name && c.same(ctx, what, a.Value, a.From, b.Value, b.From)
	}
	// Ignore the command if up may have copied it from the image into the claim. Only up reads the image's command from the registry, so it
	// cannot be compared here.
	writtenOut := len(now.Command) == 0 && compose.InCloudRegistry(now.Image)
	return differing(map[string]bool{
		"environment": slices.EqualFunc(was.Env, now.Env, sameVariable),
		"command":     writtenOut || slices.Equal(was.Command, now.Command) && slices.Equal(was.Args, now.Args),
		"user":        was.User == now.User,
		"working_dir": was.WorkingDir == now.WorkingDir,
	})
}

func differing(same map[string]bool) []string {
	maps.DeleteFunc(same, func(_ string, isSame bool) bool { return isSame })
	return slices.Collect(maps.Keys(same))
}

// same reports whether a stored value equals a translated value. A stored value in an unreadable Secret counts as equal. In that case, the
// setting's label (the "what" argument) is added to c.unverified, unless the label is empty.
func (c *comparison) same(ctx context.Context, what, was string, wasFrom *steading.KeyReference, now string, nowFrom *steading.KeyReference) bool {
	stored := []byte(was)
	if wasFrom != nil {
		data := c.data(ctx, wasFrom.VariablesFrom)
		if data == nil && what != "" && !slices.Contains(c.unverified, what) {
			c.unverified = append(c.unverified, what)
		}
		if data == nil {
			return true
		}
		stored = data[wasFrom.Key]
	}
	return bytes.Equal(stored, c.value(now, nowFrom))
}

func (c *comparison) data(ctx context.Context, from steading.VariablesFrom) map[string][]byte {
	if data, asked := c.objects[from]; asked {
		return data
	}
	c.objects[from] = nil // Ignore errors, because members may not read Secrets.
	ref := applyenv.SecretRef(c.stored, from.Name)
	if from.Kind == "ConfigMap" {
		ref.Resource = corev1.SchemeGroupVersion.WithResource("configmaps")
		if m, err := client.Get[corev1.ConfigMap](ctx, c.caller, ref); err == nil {
			c.objects[from] = dataOf(m)
		}
	} else if secret, err := client.Get[corev1.Secret](ctx, c.caller, ref); err == nil {
		c.objects[from] = map[string][]byte{}
		maps.Copy(c.objects[from], secret.Data)
	}
	return c.objects[from]
}

func (c *comparison) value(plain string, from *steading.KeyReference) []byte {
	if from != nil {
		return c.stack.Secret[from.Key]
	}
	return []byte(plain)
}

// definition returns the definition of a service for a one-off command. It includes all variables, changed or not, since a member cannot
// read the stored ones.
func (c *comparison) definition(ctx context.Context, service string) (*containercmd.Definition, error) {
	d := &containercmd.Definition{Container: containerIn(c.stack, service), CommandIsEntrypoint: slices.Contains(c.stack.Entrypoints, service)}
	for _, v := range c.storedService(ctx, service).Env {
		if !slices.ContainsFunc(d.Env, func(now steading.ServiceVariable) bool { return now.Name == v.Name }) {
			d.Variables = append(d.Variables, v.Name)
		}
	}
	for _, v := range d.Env {
		value := c.value(v.Value, v.From)
		if !utf8.Valid(value) {
			return nil, fmt.Errorf("the command has not run, since the value of %s is not UTF-8 and cannot be passed to it. "+
				"Use the settings of the last \"up\" with kubectl steading run %s %s", v.Name, client.NameOf(c.stored), service)
		}
		d.Variables = append(d.Variables, v.Name+"="+string(value))
	}
	return d, nil
}
