package charts

import (
	"strings"
	"testing"
	"unicode/utf8"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

func workspace() map[string]any {
	return map[string]any{
		"enabled": true, "ordinary": true, "command": []any{"npm"}, "args": []any{"start"}, "workingDir": "/home/node/shop", "homePath": "/home/node",
		"env":        []any{map[string]any{"name": "LOG_LEVEL", "value": "debug"}},
		"ports":      []any{map[string]any{"name": "web", "port": 80, "exposed": true}, map[string]any{"name": "debug", "port": 9229}},
		"repository": map[string]any{"url": "https://git.example.com/acme/shop.git", "ref": ""},
		"volumes":    []any{map[string]any{"path": "/data", "folder": ".steading/volumes/data"}, map[string]any{"path": "/home/node", "folder": "image"}},
		"imageFacts": `{"image":"node:22"}`, "init": "agent", "ready": map[string]any{"port": 80, "path": "/healthz"}, "shmSize": "1Gi", "stopTimeoutSeconds": 60,
		"variables": map[string]any{"KEY": "YQ=="}, "variablesVersion": "1", "credential": map[string]any{"password": "Yg=="},
	}
}

// FuzzTextStaysText: neither Helm, YAML nor the kubelet, which reads $$ as $, changes an argument or a variable.
func FuzzTextStaysText(f *testing.F) {
	for _, text := range []string{"", "no", "007", "a\n---\nkind: Pod", `{{ fail "x" }}`, "$(HOME) $$", "<no value>", `\<"`, "\x7f\u0085\u2028é😀"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if !utf8.ValidString(text) {
			return // No claim has it.
		}
		w := workspace()
		w["args"], w["env"] = []any{text}, []any{map[string]any{"name": "A", "value": text}}
		w["volumes"] = []any{map[string]any{"path": "/" + text, "folder": "image"}}
		objects, err := render(t, values(set("workspace", w)))
		if err != nil {
			t.Fatal(err)
		}
		d := &appsv1.Deployment{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(objects[0].Object, d); err != nil {
			t.Fatal(err)
		}
		c, want := d.Spec.Template.Spec.Containers[0], strings.ReplaceAll(text, "$", "$$")
		if mount := c.VolumeMounts[1].MountPath; mount != "/"+text {
			t.Errorf("a volume at %q, want %q", mount, "/"+text)
		}
		if variable := c.Env[len(c.Env)-1].Value; len(c.Args) != 1 || c.Args[0] != want || variable != want {
			t.Errorf("arguments %q, variable %q, want %q", c.Args, variable, want)
		}
	})
}
