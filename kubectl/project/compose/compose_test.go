package compose

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/compose-spec/compose-go/v2/schema"
	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	_ "github.com/steading-dev/steading/test/harness/defaultgit"
)

type files map[string]string

// write creates the files in a directory named shop. A name that ends in a slash is a directory.
func (f files) write(t testing.TB) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "shop")
	for name, content := range f {
		path := filepath.Join(dir, name)
		err := os.MkdirAll(filepath.Dir(path), 0o755)
		if err == nil && strings.HasSuffix(name, "/") {
			err = os.MkdirAll(path, 0o755)
		} else if err == nil {
			err = os.WriteFile(path, []byte(content), 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func load(t *testing.T, dir string) *Project {
	t.Helper()
	p, err := Load(t.Context(), Source{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func translate(t *testing.T, f files) *Stack {
	t.Helper()
	return Translate(load(t, f.write(t)), Options{Tenant: "acme", Name: "shop"})
}

func (s *Stack) text(verdict Outcome) string {
	var lines []string
	for _, f := range s.Report.With(verdict) {
		lines = append(lines, f.Service+" "+f.Key+": "+f.Text)
	}
	return strings.Join(lines, "\n")
}

func (s *Stack) want(t *testing.T, verdict Outcome, phrases ...string) {
	t.Helper()
	for _, phrase := range phrases {
		if !strings.Contains(s.text(verdict), phrase) {
			t.Errorf("nothing is %s with %q:\n%s", verdict, phrase, s.text(verdict))
		}
	}
	if verdict != Refused && s.text(Refused) != "" {
		t.Errorf("refused:\n%s", s.text(Refused))
	}
}

// wantSpec compares the stack's spec with the YAML in text, in which each reference to the Secret is written as {key: VALUE}, with the
// referenced value.
func (s *Stack) wantSpec(t *testing.T, text string) {
	t.Helper()
	var want steading.EnvironmentSpec
	if err := yaml.UnmarshalStrict([]byte(text), &want); err != nil {
		t.Fatal(err)
	}
	got := s.Spec.DeepCopy()
	for _, r := range References(*got, "shop.compose") {
		*r = steading.KeyReference{Key: string(s.Secret[r.Key])}
	}
	if diff := cmp.Diff(&want, got); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

var shop = files{
	"compose.yaml": `
services:
  web:
    image: shop:${TAG}
    container_name: Shop_Web
    command: serve --port 80
    user: "1000:1000"
    working_dir: /app
    ports: ["8080:80", "53/udp"]
    environment: {MODE: debug, WORKERS: 4, URL: "postgres://db/${NAME}"}
    depends_on:
      root_db: {condition: service_healthy}
      schema: {condition: service_completed_successfully}
    volumes: [uploads:/uploads, "./site.conf:/etc/site.conf:ro"]
    deploy: {resources: {limits: {cpus: "0.5", memory: 1.5g}}}
    stop_grace_period: 1m
  schema:
    image: shop:1
    entrypoint: []
    command: [migrate]
    depends_on: [root_db]
    tmpfs: /tmp
  root_db:
    image: postgres:17
    environment: [POSTGRES_PASSWORD_FILE=/run/secrets/password]
    secrets: [password]
    healthcheck: {test: pg_isready, interval: 1m, timeout: 5s, retries: 3}
    volumes: [db:/var/lib/postgresql/data]
  debug: {image: busybox, profiles: [debug]}
volumes:
  uploads:
  db: {x-steading: {size: 10Gi}}
secrets:
  password: {file: password.txt}
`,
	"compose.override.yaml": "services: {web: {init: true}}",
	".env":                  "TAG=1\nNAME=\"the shop\"\n", "site.conf": "listen 80", "password.txt": "hunter2",
}

func TestTypicalStackIsTranslated(t *testing.T) {
	s := translate(t, shop)
	s.wantSpec(t, `
services:
- name: root-db
  image: postgres:17
  aliases: [root_db]
  env: [{name: POSTGRES_PASSWORD_FILE, value: /run/secrets/password}]
  files: [{path: /run/secrets/password, from: {key: hunter2}}]
  mounts: [{path: /var/lib/postgresql/data, volume: db}]
  ports: [5432]
  ready: {command: [/bin/sh, -c, pg_isready], withinSeconds: 195}
  share: Large
  stores: [{name: root-db, recipe: postgres}]
- name: schema
  image: shop:1
  command: [migrate]
  once: true
  retries: 0
  dependsOn: [{service: root-db, until: Started}]
  mounts: [{path: /tmp, temporary: true}]
- name: web
  image: shop:1
  aliases: [Shop_Web]
  args: [serve, --port, "80"]
  user: "1000:1000"
  workingDir: /app
  init: true
  ports: [80]
  env: [{name: MODE, value: debug}, {name: URL, from: {key: "postgres://db/the shop"}}, {name: WORKERS, value: "4"}]
  dependsOn: [{service: root-db, until: Healthy, restart: true}, {service: schema, until: Completed}]
  mounts: [{path: /uploads, volume: uploads}]
  files: [{path: /etc/site.conf, from: {key: listen 80}}]
  cpu: 500m
  memory: 1536Mi
  stopTimeoutSeconds: 60
volumes: [{name: db, size: 10Gi}, {name: uploads}]
`)
	s.want(t, Changed, "that use TAG", "root_db name: the service is called root-db", "web ports: UDP", "root_db healthcheck: the check runs every second")
	s.want(t, Kept, "web deploy", "web init", "web depends_on", "root_db volumes")
}

func TestTranslationIsIdenticalInAnyDirectory(t *testing.T) {
	beside := maps.Clone(shop)
	beside["compose.override.yaml"] = `services: {web: {volumes: [../data:/data, "${PWD}/logs:/logs"]}}`
	checkout := func() *Stack {
		dir := beside.write(t)
		t.Chdir(dir)
		return Translate(load(t, dir), Options{Name: "shop"})
	}
	first := asJSON(t, checkout())
	for range 3 {
		if again := asJSON(t, checkout()); again != first {
			t.Fatalf("first:\n%s\nthen:\n%s", first, again)
		}
	}
}

func TestWindowsFileEncodingGivesTheSameClaim(t *testing.T) {
	saved := maps.Clone(shop)
	for _, name := range []string{"compose.yaml", "compose.override.yaml", ".env"} {
		saved[name] = "\uFEFF" + strings.ReplaceAll(shop[name], "\n", "\r\n")
	}
	want, got := translate(t, shop), translate(t, saved)
	if diff := cmp.Diff(want.Spec, got.Spec) + cmp.Diff(want.Secret, got.Secret); diff != "" {
		t.Error(diff)
	}
}

func TestNoValueFromOutsideTheFileIsInTheClaim(t *testing.T) {
	t.Setenv("FROM_SHELL", "hush-shell")
	t.Setenv("MODE", "plain")
	s := translate(t, files{
		"compose.yaml": `
include: [other/compose.yaml]
x-shared: &shared {ANCHORED: "${A}"}
services:
  map:
    image: x
    environment: {<<: *shared, MODE: plain, FROM_SHELL: , a.b: "x${B:-y}", ADMIN_PASSWORD: hush-written, DSN: "mysql://u:hush-url@db"}
    env_file: app.env
    command: run --two ${TWO_WORDS} --quoted "${C}" $$HOME
    healthcheck: {test: "check ${D}"}
    secrets: [token]
    configs: [inline, variable]
  list:
    extends: {file: base.yaml, service: base}
    environment: [FROM_SHELL, "E=${E}"]
    entrypoint: [sh, -c, "echo ${F}"]
    healthcheck: {test: [CMD, check, "${D}"]}
secrets: {token: {environment: G}}
configs: {inline: {content: "key=${H}"}, variable: {environment: I}}
`,
		"base.yaml":          `services: {base: {image: x, command: ["${J}"]}}`,
		"other/compose.yaml": `services: {included: {image: x, environment: [K, "L=${L}"]}}`,
		"other/.env":         "K=hush-k\nL=hush-l",
		"app.env":            "IN_FILE=hush-file",
		".env":               "A=hush-a\nB=hush-b\nC=hush-c\nD=hush-d\nE=hush-e\nF=hush-f\nG=hush-g\nH=hush-h\nI=hush-i\nJ=hush-j\nTWO_WORDS=hush-1 hush-2",
	})
	s.want(t, Kept)
	public := asJSON(t, []any{s.Spec, s.Report})
	if strings.Contains(public, "hush") {
		t.Errorf("a value is public:\n%s", public)
	}
	hidden := fmt.Sprintf("%s", s.Secret)
	for value := range strings.FieldsSeq("a b c d e f g h i j k l 1 2 file shell written url") {
		if !strings.Contains(hidden, "hush-"+value) {
			t.Errorf("the Secret lacks hush-%s", value)
		}
	}
	want := []string{"run", "--two", "$(COMPOSE_COMMAND_2)", "$(COMPOSE_COMMAND_3)", "--quoted", "$(COMPOSE_COMMAND_5)", "$HOME"}
	if got := s.Spec.Services[2]; !slices.Equal(got.Args, want) || !slices.Contains(got.Env, steading.ServiceVariable{Name: "MODE", Value: "plain"}) {
		t.Errorf("what is written in the file should stay readable: %q, %v", got.Args, got.Env)
	}
}

func TestBindMountsAreSettingsDataOrSource(t *testing.T) {
	dir := files{
		"compose.yaml": `
services:
  app: {build: app, volumes: [./app:/src, /src/node_modules, ./state:/src/state]}
  proxy: {image: x, volumes: ["./conf:/etc/conf:ro", ./site:/srv, ./missing:/missing, /mnt/media:/media, /etc/localtime:/etc/localtime]}
  db: {image: x, volumes: [./pg:/var/lib/postgresql/data, /dev/urandom:/dev/random]}
`,
		"app/main.js": "", "app/.env": "KEY=1", "conf/a.conf": "a", "conf/sub/b.conf": "b", "site/video": strings.Repeat("x", 300<<10),
		"pg/PG_VERSION": "17", "state/file": "1", ".gitignore": "state/",
	}.write(t)
	if out, err := exec.Command("git", "init", "--quiet", dir).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	p := load(t, dir)
	s := Translate(p, Options{Name: "shop", Images: map[string]string{"app": "built"}})
	s.want(t, Changed, "./app has to be in the image, because it is the source tree", "./site has to be in the image, because it is too large",
		"./state starts as an empty directory, because git ignores it", "./missing starts as an empty", "/mnt/media is a new volume", "./pg is a new volume", "/etc/localtime is not mounted",
		"/dev/urandom is not mounted")
	var got []string
	for _, service := range s.Spec.Services {
		for _, m := range service.Mounts {
			got = append(got, fmt.Sprintf("%s volume=%t", m.Path, m.Volume != ""))
		}
		for _, f := range service.Files {
			got = append(got, f.Path+" "+string(s.Secret[f.From.Key]))
		}
	}
	for _, b := range p.Builds() {
		got = append(got, fmt.Sprint(b.Service, " ", b.Copies[0].To, b.Copies[0].Without))
	}
	if diff := cmp.Diff([]string{
		"/src/node_modules volume=true", "/src volume=true", "/src/state volume=true", "/src/.env KEY=1", "/var/lib/postgresql/data volume=true",
		"/etc/conf volume=false", "/srv volume=true", "/missing volume=true", "/media volume=true", "/etc/conf/a.conf a", "/etc/conf/sub/b.conf b",
		"app /src[.env .git node_modules state]", "proxy /srv[.git]",
	}, got); diff != "" {
		t.Error(diff)
	}
}

func TestKeysInAMountedFolderStayOutOfTheSecret(t *testing.T) {
	s := translate(t, files{
		"compose.yaml":   `services: {a: {image: x, volumes: ["./conf:/conf:ro", "./conf/.netrc:/root/.netrc:ro"]}}`,
		"conf/site.conf": "site", "conf/.npmrc": "token", "conf/.netrc": "named",
	})
	s.want(t, Changed, "left out of ./conf: .netrc, .npmrc, since keys")
	if sent := fmt.Sprintf("%s", s.Secret); strings.Contains(sent, "token") || !strings.Contains(sent, "named") || !strings.Contains(sent, "site") {
		t.Errorf("the Secret has %s", sent)
	}
}

func TestNothingOutsideTheRepositoryIsSent(t *testing.T) {
	dir := files{
		"compose.yaml": "services: {a: {image: x, volumes: [../home/key:/key, ../home:/home, ./conf:/conf, ./link:/link]}}",
		"../home/key":  "private", "conf/": "",
	}.write(t)
	for _, link := range []string{"conf/link", "link"} {
		if err := os.Symlink(filepath.Join(dir, "../home/key"), filepath.Join(dir, link)); err != nil {
			t.Fatal(err)
		}
	}
	s := Translate(load(t, dir), Options{Name: "shop"})
	s.want(t, Refused, "home/key is outside the repository", "./link is outside the repository", "./conf/link links outside")
	if len(s.Secret) > 0 {
		t.Errorf("sent: %s", s.Secret)
	}
}

func TestAllRefusedKeysAreReportedTogether(t *testing.T) {
	translate(t, files{"compose.yaml": `
services:
  a: {image: x, privileged: true, network_mode: host, pid: host, cap_add: [NET_ADMIN, CHOWN], devices: [/dev/fuse]}
  b: {image: "x:", volumes: [/var/run/docker.sock:/d, "nas:/nas"], secrets: [gone, outer], environment: {"a b": c, STEADING_X: y}, x-steading: {onse: true}}
volumes: {nas: {driver_opts: {type: nfs}}}
secrets: {gone: {file: gone.txt}, outer: {external: true}}
`}).want(t, Refused, "a privileged", "a network_mode", "a pid", "NET_ADMIN", "a devices", "b image", "docker.sock belongs to the host", "nas needs a volume driver",
		"cannot read ./gone.txt", "outer is stored outside", `"a b"`, "STEADING_X", "b x-steading")
}

func TestLimits(t *testing.T) {
	many := "services:\n"
	for i := range steading.MaxServices + 1 {
		many += fmt.Sprintf("  s%d: {image: x}\n", i) //nolint:perfsprint // A short loop.
	}
	translate(t, files{"compose.yaml": many}).want(t, Refused, "there are 65 services, but an environment may have at most 64")
	translate(t, files{"compose.yaml": "services: {a: {image: x, profiles: [p]}}"}).want(t, Refused, "--profile")
	translate(t, files{
		"compose.yaml": "{services: {a: {image: x, secrets: [big]}}, secrets: {big: {file: big}}}", "big": strings.Repeat("x", 1<<20),
	}).want(t, Refused, "the maximum is 256 KiB")
	if _, err := Load(t.Context(), Source{Dir: files{"compose.yaml": strings.Repeat("#", 2<<20)}.write(t)}); err == nil || !strings.Contains(err.Error(), "larger than 1 MiB") {
		t.Errorf("a huge file: %v", err)
	}
}

func TestEachStatedLimitIsExact(t *testing.T) {
	list := func(n int, format string) string {
		var all []string
		for i := range n {
			all = append(all, fmt.Sprintf(format, i))
		}
		return strings.Join(all, ", ")
	}
	for _, c := range []struct {
		most int
		file func(n int) string
		want string
	}{
		{64, func(n int) string { return "services: {" + list(n, "s%d: {image: x}") + "}" }, "services: there are 65"},
		{32, func(n int) string {
			return "services: {a: {image: x, volumes: [/a]}, b: {image: x, volumes: [" + list(n-1, "/v%d") + "]}}"
		}, "volumes: there are 33"},
		{256, func(n int) string { return "services: {a: {image: x, environment: [" + list(n, "V%d=a") + "]}}" }, "the service has 257 variables"},
		{32, func(n int) string { return "services: {a: {image: x, tmpfs: [" + list(n, "/t%d") + "]}}" }, "the service has 33 mounts"},
		{128, func(n int) string {
			return "{configs: {c: {content: c}}, services: {a: {image: x, configs: [" + list(n, "{source: c, target: /f%d}") + "]}}}"
		}, "the service has 129 files"},
	} {
		translate(t, files{"compose.yaml": c.file(c.most)}).want(t, Kept)
		translate(t, files{"compose.yaml": c.file(c.most + 1)}).want(t, Refused, c.want)
	}
	variables := strings.ReplaceAll(list(257, "V%d=a"), ", ", "\n")
	translate(t, files{"compose.yaml": "services: {a: {image: x, env_file: many.env}}", "many.env": variables}).want(t, Refused, "env_file", "257 variables")
}

func TestExponentialYAMLAnchorsAreRejected(t *testing.T) {
	text := "services: {a: {image: x}}\nx-0: &a0 [x]\n"
	for i := range 12 {
		text += fmt.Sprintf("x-%d: &a%[1]d [%s]\n", i+1, strings.Repeat(fmt.Sprintf("*a%d, ", i), 10)) //nolint:perfsprint // A short loop.
	}
	if _, err := Load(t.Context(), Source{Dir: files{"compose.yaml": text}.write(t)}); err == nil {
		t.Error("a file of a trillion values is read")
	}
}

func TestNumbersAnchorsAndQuotesAreParsedAsByDocker(t *testing.T) {
	translate(t, files{
		"docker-compose.yml": `version: "3.8"
x-base: &base {image: x, environment: &env {A: 1, B: true}}
services:
  a: {<<: *base, ports: [80, 22:22, "${PORT}"], expose: [3000], environment: {<<: *env, DOUBLE: , SINGLE: }}
`,
		".env": "export PORT=81 # a comment\nDOUBLE=\"a # b\"\nSINGLE='\"$x\"'\n",
	}).wantSpec(t, `
services:
- name: a
  image: x
  ports: [80, 22, 81, 3000]
  env: [{name: A, value: "1"}, {name: B, value: "true"}, {name: DOUBLE, from: {key: "a # b"}}, {name: SINGLE, from: {key: '"$x"'}}]
`)
}

func TestServicesKeepTheirNamesAndNetworks(t *testing.T) {
	s := translate(t, files{"compose.yaml": `
services:
  a_b: {image: x, hostname: a-b, links: ["db:database"]}
  a-b: {image: x, network_mode: "service:db", expose: [3000]}
  2FA: {image: x, scale: 0}
  db: {image: "postgres:12", volumes: [/var/lib/postgresql/data], environment: {POSTGRES_PASSWORD: x}}
  db-init: {image: x, volumes_from: ["db:ro"]}
`})
	s.want(t, Changed, "the name a-b resolves only to a-b", "db-init restart: treated as a one-off job because of its name")
	s.wantSpec(t, fmt.Sprintf(`
services:
- {name: a-b, image: x, ports: [3000], restart: OnFailure, retries: 0, localhost: [db], dependsOn: [{service: db, until: Started, restart: true}]}
- {name: %s, image: x, aliases: [a_b], restart: OnFailure, retries: 0, dependsOn: [{service: db, until: Started, restart: true}]}
- name: db
  image: postgres:12
  aliases: [database]
  share: Large
  ports: [5432]
  localhost: [a-b]
  env: [{name: POSTGRES_PASSWORD, from: {key: x}}]
  mounts: [{path: /var/lib/postgresql/data, volume: %s}]
- {name: db-init, image: x, once: true, retries: 0, dependsOn: [{service: db, until: Started}], mounts: [{path: /var/lib/postgresql/data, volume: %[2]s, readOnly: true}]}
volumes: [{name: %[2]s}]
`, s.Names["a_b"], s.Spec.Volumes[0].Name))
}

func TestAServiceBecomesTheRuntime(t *testing.T) {
	s := Translate(load(t, files{"compose.yaml": `
services:
  app: {image: x, volumes: [.:/work], environment: {A: b, TOKEN: c}, network_mode: "service:db", expose: [3000]}
  db: {image: redis}
`}.write(t)), Options{Name: "shop", Runtime: "app", Expose: []string{"app"}})
	s.want(t, Kept, "app environment")
	s.wantSpec(t, `
runtime:
  image: x
  aliases: [app]
  env: [{name: A, value: b}]
  envFrom: [{kind: Secret, name: shop.compose-runtime}]
  ports: [{name: port-3000, port: 3000}]
  localhost: [db]
  dependsOn: [{service: db, until: Started}]
services: [{name: db, image: redis, ports: [6379], share: Medium, localhost: [devops]}]
expose: {services: [port-3000]}
`)
	if string(s.RuntimeSecret["TOKEN"]) != "c" || len(s.Secret) > 0 {
		t.Errorf("secrets: %s, %s", s.RuntimeSecret, s.Secret)
	}
}

func TestNamedUserAddsTheDefaultCommandOnlyToOfficialDatabaseImages(t *testing.T) {
	translate(t, files{"compose.yaml": `
services:
  a: {image: postgres, user: postgres}
  b: {image: postgres, user: "999"}
  c: {image: acme/postgres, user: postgres}
`}).wantSpec(t, `
services:
- {name: a, image: postgres, user: postgres, ports: [5432], share: Large, command: [docker-entrypoint.sh], args: [postgres]}
- {name: b, image: postgres, user: "999", ports: [5432], share: Large}
- {name: c, image: acme/postgres, user: postgres, ports: [5432], share: Large}
`)
}

func TestOnlyHTTPIsExposed(t *testing.T) {
	p := load(t, shop.write(t))
	if got := Translate(p, Options{Expose: []string{"web:8080"}}).Spec.Expose.Services; !slices.Equal(got, []string{"web:80"}) {
		t.Errorf("the published port leads to %q", got)
	}
	Translate(p, Options{Expose: []string{"root_db", "schema", "wbe"}}).want(t, Refused, "only HTTP", "no such port", `no service "wbe"`)
}

func TestChangedValueGetsANewSecretKey(t *testing.T) {
	edited := maps.Clone(shop)
	edited[".env"] = "TAG=1\nNAME=another"
	first, second, third := translate(t, shop), translate(t, edited), translate(t, edited)
	second.VersionSecretKeys(first.Secret, time.Now())
	for i, service := range second.Spec.Services {
		if changed := !cmp.Equal(service, first.Spec.Services[i]); changed != (service.Name == "web") {
			t.Errorf("%s has changed: %t", service.Name, changed)
		}
	}
	for key, value := range second.Secret {
		if old, ok := first.Secret[key]; ok && string(old) != string(value) {
			t.Errorf("%s is overwritten", key)
		}
	}
	if third.VersionSecretKeys(second.Secret, time.Now()); !cmp.Equal(second.Spec, third.Spec) {
		t.Errorf("without an edit:\n%s", cmp.Diff(second.Spec, third.Spec))
	}
}

func TestAPrunedSecretKeyIsNotReusedForAnotherValue(t *testing.T) {
	for want, stored := range map[string]map[string][]byte{
		"100.env.web.A": nil, // The Secret was deleted.
		"100.env.web.B": {"1.env.web.B": []byte("restored")},
		"201.env.web.C": {"200.env.web.C": []byte("written with another clock")},
	} {
		s := NewStack("shop")
		_, key, _ := strings.Cut(want, ".")
		s.storeInSecret(key, []byte("new"))
		if s.VersionSecretKeys(stored, time.Unix(100, 0)); s.Secret[want] == nil {
			t.Errorf("got the keys %q, want %s", slices.Collect(maps.Keys(s.Secret)), want)
		}
	}
}

func TestEveryKeyOfTheSpecificationIsClassified(t *testing.T) {
	var specification struct {
		Definitions map[string]struct{ Properties map[string]any } `json:"$defs"`
	}
	if err := json.Unmarshal([]byte(schema.Schema), &specification); err != nil {
		t.Fatal(err)
	}
	known := append(slices.Clone(translated), "cap_add", "pid", "ipc", "uts", "cgroup", "userns_mode")
	for _, r := range rules {
		known = append(known, r.keys...)
	}
	for _, part := range []string{"service", "container_spec", "workload_spec"} {
		if len(specification.Definitions[part].Properties) == 0 {
			t.Errorf("the schema has no %s", part)
		}
		for key := range specification.Definitions[part].Properties {
			if !slices.Contains(known, key) {
				t.Errorf("%s has no verdict", key)
			}
		}
	}
}

func FuzzAcceptedServicesAreValidInAClaim(f *testing.F) {
	f.Add("A_b", "/data", "${X:-'}", "1k")
	f.Add("9", "/a:b", "\x00", "-1")
	f.Add(strings.Repeat("x", 80), "/", "$(a)", "9999999t")
	f.Fuzz(func(t *testing.T, name, target, command, memory string) {
		text, _ := json.Marshal(map[string]any{"services": map[string]any{name: map[string]any{
			"image": "x", "tmpfs": []string{target}, "command": command, "mem_limit": memory, "hostname": command,
		}}})
		p, err := Load(t.Context(), Source{Dir: files{"compose.yaml": string(text)}.write(t)})
		if err != nil {
			return
		}
		s := Translate(p, Options{Name: "shop"})
		if s.text(Refused) != "" {
			return
		}
		got := s.Spec.Services[0]
		if !steading.InClusterDNS(got.Name) || len(got.Name) > 30 || got.Memory != "" && !volumeSize.MatchString(string(got.Memory)) {
			t.Errorf("name %q, memory %v", got.Name, got.Memory)
		}
	})
}

func asJSON(t *testing.T, value any) string {
	t.Helper()
	text, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestMigrationWithADatabaseImageIsNotADatabase(t *testing.T) {
	s := translate(t, files{"compose.yaml": "services: {migrate: {image: postgres:17, command: psql}}"})
	if got := s.Spec.Services[0]; !got.Once || got.Share != "" || len(got.Ports) > 0 {
		t.Errorf("once is %t, with the share %q and the ports %v", got.Once, got.Share, got.Ports)
	}
}

func TestErrorsNameTheComposeFile(t *testing.T) {
	for override, want := range map[string]string{
		"services: {web: {enviroment: {}}}": "compose.override.yaml: services.web.enviroment is not a valid compose file key", //nolint:misspell // The mistake.
		"services:\n\tweb: {}":              "compose.override.yaml: yaml: ",
	} {
		dir := files{"compose.yaml": "services: {web: {image: x, ports: !reset []}}", "compose.override.yaml": override}.write(t)
		if _, err := Load(t.Context(), Source{Dir: dir}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", override, err, want)
		}
	}
}

func TestAProfileThatNoServiceHasGivesAWarning(t *testing.T) {
	dir := files{"compose.yaml": "services: {a: {image: x, profiles: [debug]}, b: {image: x, profiles: [tools]}}"}.write(t)
	p, err := Load(t.Context(), Source{Dir: dir, Profiles: []string{"debug", "tool"}})
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]string{`No service has the profile "tool". The compose files define debug, tools.`}, p.Warnings); diff != "" {
		t.Error(diff)
	}
}
