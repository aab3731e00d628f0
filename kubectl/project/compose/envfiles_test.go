package compose

import (
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"
)

func TestARawEnvFileIsTakenLiterally(t *testing.T) {
	p := load(t, files{
		"compose.yaml": "services: {a: {image: x, env_file: [{path: a.env, format: raw}]}}",
		".env":         "INHERITED=from-dot-env",
		"a.env":        "\uFEFF# comment\r\nHASH=$2b$10$x # kept\r\n\n  QUOTED='a b' \nEMPTY=\nINHERITED\nNOWHERE_SET",
	}.write(t))
	want := map[string]string{"HASH": "$2b$10$x # kept", "QUOTED": "'a b' ", "EMPTY": "", "INHERITED": "from-dot-env"}
	if diff := cmp.Diff(want, map[string]string(p.Services["a"].Environment.ToMapping())); diff != "" {
		t.Error(diff)
	}
}

func TestAnUnreadableEnvFileRefusesOnlyItsService(t *testing.T) {
	s := translate(t, files{"good.env": "A=b", "bad.env": "A=b\ntwo words=hunter2", "compose.yaml": `services:
  good: {image: x, env_file: good.env}
  missing: {image: x, env_file: missing.env}
  bad: {image: x, env_file: [{path: bad.env, format: raw}]}`})
	s.want(t, Refused, "missing env_file: env file", "bad env_file: line 2 of")
	if refused := s.text(Refused); strings.Contains(refused, "good env_file") || strings.Contains(refused, "hunter2") {
		t.Errorf("refused:\n%s", refused)
	}
}

func TestANameWithoutAValueIsUnsetOrReported(t *testing.T) {
	inspect := func(image string) (Image, bool) { return Image{Env: []string{"MODE=production"}}, image == "known" }
	s := Translate(load(t, files{"compose.yaml": `services:
  a: {image: unknown, environment: [MODE, NOT_IN_IMAGE, STEADING_OWN], pre_start: [{command: prepare}]}
  cloud: {image: acme.azurecr.io/app, environment: [MODE]}
  dev: {image: known, environment: [MODE, NOT_IN_IMAGE]}`}.write(t)), Options{Name: "shop", Inspect: inspect, Runtime: "dev"})
	for i, want := range []string{"MODE NOT_IN_IMAGE", "MODE NOT_IN_IMAGE", "MODE"} {
		if got := s.Spec.Services[i]; strings.Join(got.UnsetEnv, " ") != want {
			t.Errorf("%s unsets %q, want %q", got.Name, got.UnsetEnv, want)
		}
	}
	s.want(t, Changed, "dev environment: MODE has no value", "cloud environment: MODE has no value")
	if strings.Contains(s.text(Changed), "NOT_IN_IMAGE") {
		t.Errorf("changed:\n%s", s.text(Changed))
	}
}

func TestFilesInUTF16GiveTheSameStack(t *testing.T) {
	plain := files{
		".env": "TAG=1\r\n", "a.env": "A=\u00e9\r\n", "raw.env": "B='b'\r\n",
		"compose.yaml": "services: {a: {image: 'x:$TAG', env_file: [a.env, {path: raw.env, format: raw}], pre_start: [{command: [a]}]}}",
	}
	saved := files{}
	for name, text := range plain {
		saved[name], _ = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
	}
	want, got := translate(t, plain), translate(t, saved)
	if len(want.Secret) == 0 || !reflect.DeepEqual(got.Spec, want.Spec) || !reflect.DeepEqual(got.Secret, want.Secret) {
		t.Errorf("got %+v with %q, want %+v with %q", got.Spec, got.Secret, want.Spec, want.Secret)
	}
}
