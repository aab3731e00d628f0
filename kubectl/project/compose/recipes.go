package compose

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
)

// passwordVariable is the variable from which the recipes of all releases read the password of Redis and Valkey. The servers' own images
// ignore it.
const passwordVariable = "REDIS_PASSWORD"

// A Dump describes how backups save the database of a service that declares no stores.
type Dump struct {
	// Obstacle explains why the database gets no recipe. It is empty if the database gets one.
	Obstacle string
}

// store configures backups to dump a known database. If a dump could fail or be incomplete, it records the reason, and the volumes are
// copied instead.
func (s *service) store() {
	product := databases.OfImage(s.in.Image)
	if product.Recipe == "" || s.out.Stores != nil || s.out.Once {
		return
	}
	server := s.server()
	store, obstacle := s.storeByImage()
	if obstacle != "" && !server.Runs() { // The service only uses the image's client.
		return
	}
	port, known := server.Port()
	if product.InMemory {
		obstacle = cmp.Or(obstacle, s.redisObstacle(server.Redis()))
	}
	if !known {
		obstacle = cmp.Or(obstacle, "its TCP port is not known")
	}
	if obstacle != "" {
		s.Dumps[s.out.Name] = Dump{Obstacle: obstacle}
		return
	}
	if port != product.Port {
		store.Options = map[string]string{"port": strconv.Itoa(int(port))}
	}
	s.out.Stores = []steading.Store{store}
	s.Dumps[s.out.Name] = Dump{}
	if product.InMemory {
		s.addPassword(server.Redis())
	}
}

// storeByImage returns the store that the service's image, volumes and variables allow, or the reason why they allow none.
func (s *service) storeByImage() (_ steading.Store, obstacle string) {
	p := productOf(s.in)
	_, tag := databases.NameAndTag(s.in.Image)
	var volumes, others []string
	for _, m := range s.out.Mounts {
		if m.Volume != "" && m.SubPath == "" && below(m.Path, p.Data) {
			volumes = append(volumes, m.Volume)
		} else if m.Volume != "" {
			others = append(others, m.Volume)
		}
	}
	login := slices.ContainsFunc(s.out.Env, func(v steading.ServiceVariable) bool {
		return slices.Contains(p.Logins, v.Name) && (v.Value != "" || v.From != nil)
	})
	switch version := databases.MajorVersion(tag); {
	case p.Recipe == "":
		return steading.Store{}, "no recipe is known to work with its image"
	case version > 0 && version < p.Since:
		return steading.Store{}, fmt.Sprintf("the recipe needs version %d or later", p.Since)
	case len(volumes) == 0:
		return steading.Store{}, "it has no volume of its own in " + p.Data
	case len(p.Logins) > 0 && !login:
		return steading.Store{}, p.Logins[0] + " is not set"
	case len(volumes)+len(others) > 1: // Back up the service's other volumes by copying them.
		return steading.Store{Name: s.out.Name, Recipe: p.Recipe, Volumes: volumes}, ""
	default:
		return steading.Store{Name: s.out.Name, Recipe: p.Recipe}, ""
	}
}

func (s *service) server() serverconfig.Server {
	return serverconfig.Container{
		Image: s.in.Image, Command: slices.Concat(s.in.Entrypoint, s.in.Command), Variables: s.in.Environment.ToMapping(), ReadFile: s.mountedFile,
	}.Server()
}

// mountedFile returns the content of a file that the project provides at a path in the container.
func (s *service) mountedFile(name string) (string, bool) {
	for _, f := range s.out.Files {
		switch {
		case f.Path != name && f.Path != names.InitialFiles+name:
		case f.From == nil:
			return f.Content, true
		default: // An uncommitted file has a placeholder instead of its content.
			return string(s.Secret[f.From.Key]), !placeholders.Match(s.Secret[f.From.Key])
		}
	}
	for _, b := range s.project.binds[s.in.Name] {
		if b.kind != bindFolder || serverconfig.MountOf(s.out, name).Path != b.Target {
			continue
		}
		local, err := filepath.EvalSymlinks(filepath.Join(b.Source, filepath.FromSlash(strings.TrimPrefix(name, b.Target))))
		if err == nil && s.project.holds(local) {
			content, err := readSmall(local)
			return string(content), err == nil
		}
	}
	return "", false
}

// redisObstacle returns the reason why the recipe cannot dump a Redis or Valkey server, or "".
func (s *service) redisObstacle(r *serverconfig.Redis) string {
	password, known := r.Password()
	own, isSet := s.in.Environment[passwordVariable]
	switch {
	case r.Unread != "":
		return "the settings in " + r.Unread + " cannot be read"
	case !known:
		return "the compose file does not show its password"
	case password != "" && isSet && (own == nil || *own != password):
		return "its password differs from its variable " + passwordVariable
	default:
		return r.DumpObstacle()
	}
}

// addPassword passes the server's password to the recipe. The password is written into the claim
// only if the claim already contains it.
func (s *service) addPassword(r *serverconfig.Redis) {
	password, _ := r.Password()
	variables := s.in.Environment.ToMapping()
	if password == "" || cmp.Or(variables[passwordVariable], variables["VALKEY_PASSWORD"], variables["REDISCLI_AUTH"]) == password {
		return
	}
	// Prefer an existing key of the Secret, because the users of a manifest have to supply each key themselves.
	same := slices.IndexFunc(s.out.Env, func(v steading.ServiceVariable) bool {
		return v.From != nil && string(s.Secret[v.From.Key]) == password
	})
	inClaim, _ := serverconfig.OfService(s.out).Server().Redis().Password()
	switch {
	case same >= 0:
		s.out.Env = append(s.out.Env, steading.ServiceVariable{Name: passwordVariable, From: s.out.Env[same].From.DeepCopy()})
	case inClaim == password, generatedPassword.ReplaceAllString(password, "") == "":
		s.out.Env = append(s.out.Env, steading.ServiceVariable{Name: passwordVariable, Value: password})
	default:
		s.addSecretVariable(passwordVariable, password)
	}
}
