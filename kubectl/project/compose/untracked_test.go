package compose

import (
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

func TestAPasswordInACommandStaysOutOfTheClaim(t *testing.T) {
	for _, runtime := range []string{"", "a"} {
		s := Translate(load(t, files{"compose.yaml": `
services:
  a:
    image: x
    entrypoint: [sh, -c, "migrate postgres://app:hush-entrypoint@db/shop"]
    command: serve --db postgres://app:hush-command@db/shop --from http://web:8080/a@b postgres://app:$$PASSWORD@db
    healthcheck: {test: "mysqladmin ping --password=hush-check"}
    post_start: [{command: [curl, "https://app:hush-hook@example.com"]}]
`}.write(t)), Options{Tenant: "acme", Name: "shop", Runtime: runtime})
		s.want(t, Kept)
		if public := asJSON(t, []any{s.Spec, s.Report}); strings.Contains(public, "hush") {
			t.Errorf("a password is public:\n%s", public)
		}
		c := s.Spec.Containers()[0]
		if want := []string{"serve", "--db", "$(COMPOSE_COMMAND_2)", "--from", "http://web:8080/a@b", "postgres://app:$PASSWORD@db"}; !slices.Equal(c.Args, want) {
			t.Errorf("the arguments are %q, want %q", c.Args, want)
		}
		if len(c.Env) != 4 || strings.Count(fmt.Sprintf("%s", s.Secret), "hush") != 4 {
			t.Errorf("the variables are %v, and the Secret has %s", c.Env, s.Secret)
		}
	}
	translate(t, files{"compose.yaml": `services: {a: {image: x, x-steading: {hooks: {beforeBackup: [flush, "redis://:hush@cache"]}}}}`}).
		want(t, Refused, "a hook would store")
}

func TestOtherFormsOfPasswordsStayOutOfTheClaim(t *testing.T) {
	s := translate(t, files{"compose.yaml": `
services:
  a:
    image: x
    command: [clone, "https://hush-0123456789abcdefghij@example.com/shop", "app:hush-word@tcp(db)/shop", "https://ada@example.com/shop"]
    environment: {DSN: "app:hush-variable@tcp(db:3306)/shop", GENERATED: "app:${STEADING_SECRET_DB}@tcp(db)/shop"}
    configs: [private, plain]
configs:
  private: {content: "db: postgres://app:hush-config@db/shop"}
  plain: {content: "db: postgres://app:${STEADING_SECRET_DB}@db/shop"}
`})
	s.want(t, Kept)
	public := asJSON(t, []any{s.Spec, s.Report})
	if strings.Contains(public, "hush") || len(s.Secret) != 4 || strings.Count(fmt.Sprintf("%s", s.Secret), "hush") != 4 {
		t.Errorf("the Secret has %s, and the claim is:\n%s", s.Secret, public)
	}
}

func TestAnOverrideFileOutsideARepositoryStaysOutOfTheClaim(t *testing.T) {
	s := translate(t, files{
		"compose.yaml":          `services: {a: {extends: {file: base.yaml, service: base}}}`,
		"base.yaml":             `services: {base: {image: x, environment: {MODE: plain}}}`,
		"compose.override.yaml": `services: {a: {environment: {STRIPE: hush}}}`,
	})
	s.want(t, Kept)
	if public := asJSON(t, s.Spec); strings.Contains(public, "hush") || !strings.Contains(public, "plain") || string(s.Secret["env.a.STRIPE"]) != "hush" {
		t.Errorf("the Secret has %s, and the claim is:\n%s", s.Secret, public)
	}
}

func TestAnUntrackedOverrideFileStaysOutOfTheClaim(t *testing.T) {
	dir := files{
		"compose.yaml": `services: {a: {image: x, environment: {MODE: plain}}, b: {image: x, command: [serve, plain]}, cache: {image: redis}}`,
		"compose.override.yaml": `
x-own: &own {ANCHORED: hush-anchor}
services:
  a:
    environment: {<<: *own, STRIPE: hush-map, PIN: 4242, DEFAULTED: "${NOT_SET:-hush-default}", SAME: plain}
    command: !override run --account hush-word -phush-option
    healthcheck: {test: check hush-check}
    configs: [inline]
  b: {environment: [LISTED=hush-list]}
  cache: {command: redis-server --requirepass hush-redis}
configs: {inline: {content: hush-config}}
`,
	}.write(t)
	git := func(args ...string) {
		if out, err := exec.Command("git", append([]string{"-C", dir}, args...)...).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	git("init", "--quiet")
	git("add", "compose.yaml")
	s := Translate(load(t, dir), Options{Tenant: "acme", Name: "shop"})
	s.want(t, Kept)
	public := asJSON(t, []any{s.Spec, s.Report})
	if strings.Contains(public, "hush") || strings.Contains(public, "4242") {
		t.Errorf("a value is public:\n%s", public)
	}
	for _, readable := range []string{`"name":"MODE","value":"plain"`, `["serve","plain"]`, `["redis-server","--requirepass","$(COMPOSE_COMMAND_2)"]`} {
		if !strings.Contains(public, readable) {
			t.Errorf("the claim does not have %s:\n%s", readable, public)
		}
	}
	if n := strings.Count(fmt.Sprintf("%s", s.Secret), "hush"); n != 9 {
		t.Errorf("the Secret has %d values, want 9: %s", n, s.Secret)
	}

	git("add", "compose.override.yaml")
	if s := Translate(load(t, dir), Options{Tenant: "acme", Name: "shop"}); !strings.Contains(asJSON(t, s.Spec), "hush-map") {
		t.Error("the values of a tracked file are hidden")
	}
}
