package datastores

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const example = `
- {name: data, recipe: postgres, service: "{release}-hl", options: {port: 5433}}
- {name: files, dump: [cat, /data/db], restore: [tee, /data/db], down: true}`

func TestParse(t *testing.T) {
	got, err := Parse(example)
	if err != nil {
		t.Fatal(err)
	}
	want := Store{Name: "data", Recipe: Postgres, Service: "acme-db-hl", Options: map[string]string{"port": "5433"}}
	if diff := cmp.Diff(want, got[0].For("acme-db")); diff != "" || got[0].Mounts() || !got[1].Mounts() || got[1].Kind() != Command {
		t.Errorf("got %+v\n%s", got, diff)
	}
}

func TestMistakesAreNamed(t *testing.T) {
	for text, want := range map[string]string{
		"name: a":                                                "not a list",
		"[{name: a, recipie: volume}]":                           "recipie",
		"[{name: ../a, recipe: volume}]":                         "lower-case",
		"[{name: a, recipe: postgresql}]":                        "postgres, redis, s3, valkey, volume",
		"[{name: a, dump: [cat]}]":                               `both of the commands "dump" and "restore"`,
		"[{name: a, recipe: volume, dump: [cat]}]":               "either",
		"[{name: a, recipe: postgres, down: true}]":              "needs a running server",
		"[{name: a, recipe: volume, options: {port: '1'}}]":      `no option "port"`,
		"[{name: a, recipe: volume, options: {exclude: '['}}]":   "cannot exclude",
		"[{name: a, recipe: volume}, {name: a, recipe: volume}]": "two stores",
		strings.Repeat("- {}\n", maxStores+1):                    "limit is 16",
		strings.Repeat(" ", maxText+1):                           "limit is 16384",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60s: got %v, want %q", text, err, want)
		}
	}
}

// FuzzParse checks that a valid store stays valid after a JSON round trip, as in the order that is passed to a backup pod.
func FuzzParse(f *testing.F) {
	f.Add(example)
	f.Fuzz(func(t *testing.T, text string) {
		all, _ := Parse(text)
		for _, s := range all {
			var again Store
			if order, err := json.Marshal(s); err != nil || json.Unmarshal(order, &again) != nil || again.Validate() != nil {
				t.Errorf("%+v became %+v", s, again)
			}
		}
	})
}
