package compose

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/distribution/reference"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A product is what is known about an image by its name.
type product struct {
	share steading.ServiceShare
	port  uint16
	// recipe dumps it, from the major version since, if its data is on a volume and one of the variables in logins is set.
	recipe string
	since  int
	data   string
	logins []string
}

var (
	postgres = product{
		share: steading.ShareLarge, port: 5432, recipe: "postgres", since: 13, data: "/var/lib/postgresql",
		logins: []string{"POSTGRES_PASSWORD", "POSTGRES_PASSWORD_FILE"},
	}
	large = product{share: steading.ShareLarge}
	small = product{share: steading.ShareSmall}
)

// products are found by the last part of an image's name, so that those of a mirror count too.
var products = map[string]product{
	"postgres": postgres, "postgis": postgres, "pgvector": postgres,
	"mariadb": {
		share: steading.ShareLarge, port: 3306, recipe: "mariadb", since: 10, data: "/var/lib/mysql",
		logins: []string{"MARIADB_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD_FILE", "MYSQL_ROOT_PASSWORD", "MYSQL_ROOT_PASSWORD_FILE"},
	},
	"mysql": {
		share: steading.ShareLarge, port: 3306, recipe: "mysql", since: 8, data: "/var/lib/mysql",
		logins: []string{"MYSQL_ROOT_PASSWORD", "MYSQL_ROOT_PASSWORD_FILE"},
	},
	"redis":         {share: steading.ShareMedium, port: 6379, recipe: "redis", since: 5, data: "/data"},
	"valkey":        {share: steading.ShareMedium, port: 6379, recipe: "valkey", data: "/data"},
	"mongo":         {share: steading.ShareLarge, port: 27017},
	"elasticsearch": {share: steading.ShareLarge, port: 9200},
	"opensearch":    {share: steading.ShareLarge, port: 9200},
	"rabbitmq":      {port: 5672},
	"memcached":     {share: steading.ShareSmall, port: 11211},

	"azure-sql-edge": large, "cassandra": large, "clickhouse-server": large, "cp-kafka": large, "kafka": large, "keycloak": large,
	"kibana": large, "logstash": large, "neo4j": large, "redpanda": large, "timescaledb": large,

	"adminer": small, "caddy": small, "haproxy": small, "httpd": small, "mailhog": small, "mailpit": small, "nginx": small, "traefik": small,
}

func productOf(s types.ServiceConfig) product {
	name, _ := nameAndTag(s.Image)
	if strings.Contains(s.Image, "mssql/server") {
		return product{share: steading.ShareLarge, port: 1433}
	}
	return products[name]
}

// product is what a service runs. One that runs once serves nothing, and of a database's image it uses only the client.
func (s *service) product() product {
	switch p := productOf(s.in); {
	case !s.out.Once:
		return p
	case p.recipe != "":
		return product{}
	default:
		return product{share: p.share}
	}
}

func nameAndTag(image string) (name, tag string) {
	image, _, _ = strings.Cut(image, "@")
	name, tag, _ = strings.Cut(path.Base(image), ":")
	return name, tag
}

// Official reports whether an image is one of Docker's official ones.
func Official(image string) bool {
	named, err := reference.ParseNormalizedNamed(image)
	return err == nil && strings.HasPrefix(named.Name(), "docker.io/library/")
}

var majorVersion = regexp.MustCompile(`^(?:pg)?([1-9][0-9]{0,3})`)

// store has a known database dumped by backups. Where a dump could fail or miss something, its volumes are copied instead.
func (s *service) store() {
	p := productOf(s.in)
	_, tag := nameAndTag(s.in.Image)
	if found := majorVersion.FindStringSubmatch(tag); found != nil {
		if version, _ := strconv.Atoi(found[1]); version < p.since {
			return
		}
	}
	var volumes, others []string
	for _, m := range s.out.Mounts {
		if m.Volume != "" && m.SubPath == "" && below(m.Path, p.data) {
			volumes = append(volumes, m.Volume)
		} else if m.Volume != "" {
			others = append(others, m.Volume)
		}
	}
	login := slices.ContainsFunc(s.out.Env, func(v steading.ServiceVariable) bool {
		return slices.Contains(p.logins, v.Name) && (v.Value != "" || v.From != nil)
	})
	// A command or a file may set a password or a port, which the recipe would not know.
	line := strings.Join(slices.Concat(s.in.Entrypoint, s.in.Command), " ")
	moved := strings.Contains(line, "port") || strings.Contains(line, " -p ") || strings.HasPrefix(line, "-p ") || s.in.Environment["PGPORT"] != nil
	open := len(p.logins) == 0 && !strings.Contains(line, "pass") && !strings.Contains(line, ".conf") && !strings.Contains(line, "acl")
	if p.recipe != "" && s.out.Stores == nil && !s.out.Once && len(volumes) > 0 && (login || open) && !moved {
		s.out.Stores = []steading.Store{{Name: s.out.Name, Recipe: p.recipe}}
		if len(volumes)+len(others) > 1 { // The others are still copied.
			s.out.Stores[0].Volumes = volumes
		}
	}
}
