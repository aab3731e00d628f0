package install

import (
	"fmt"
	"os"
	"regexp"
	"testing"

	"github.com/steading-dev/steading/apis/names"
)

func member(name string, groups ...string) user {
	return user{name: name, groups: append(groups, "acme-developers")}
}

// references has, for each field of an Environment that names a Secret, a part of a spec that sets it.
var references = map[string]string{
	"components/valuesFrom": "components: [{name: db, chart: postgres, version: 1.0.0, valuesFrom: [{kind: Secret, name: %s}]}]",
	"repository/secretRef":  "repository: {url: 'https://git.example.com/shop', secretRef: {name: %s}}",
	"runtime/envFrom":       "runtime: {envFrom: [{kind: Secret, name: %s}]}",
	"runtime/env/from":      "runtime: {env: [{name: A, value: a}, {name: B, from: {kind: Secret, name: %s, key: k}}]}",
	"runtime/files/from":    "runtime: {files: [{path: /a, from: {kind: Secret, name: %s, key: k}}]}",
	"services/envFrom":      "services: [{name: a, image: a}, {name: b, image: b, envFrom: [{kind: Secret, name: %s}]}]",
	"services/env/from":     "services: [{name: a, image: a, env: [{name: B, from: {kind: Secret, name: %s, key: k}}]}]",
	"services/files/from":   "services: [{name: a, image: a, files: [{path: /a, from: {kind: Secret, name: %s, key: k}}]}]",
}

// Another test keeps kustomize's list complete. Members cannot set spec.from at all.
func TestMembersTryEveryReference(t *testing.T) {
	list, err := os.ReadFile("../kustomize/names.yaml")
	fields := regexp.MustCompile(`kind: Environment, path: spec/(.*)/name`).FindAllStringSubmatch(string(list), -1)
	if len(fields) == 0 {
		t.Fatalf("no references are listed: %v", err)
	}
	for _, f := range fields {
		if references[f[1]] == "" && f[1] != "from/keySecretRef" {
			t.Errorf("%s names a Secret: add it to refuse-others-environments, and to references", f[1])
		}
	}
}

func attemptsByMembers() map[string]map[string]attempt {
	request := func(requester string) string {
		return "apiVersion: runtime.steading.dev/v1alpha1\nkind: AccessRequest\nmetadata: {name: test, namespace: tenant-acme}\n" +
			"spec: {environment: adas, type: Relay, requester: " + requester + "}"
	}
	ada := member("ada")
	return map[string]map[string]attempt{
		"refuse-others-environments": attemptsOnColleagues(),
		"refuse-others-secrets":      attemptsOnPersonalSecrets(),
		"refuse-others-requests": {
			"signed":        {reason: "The provider knows who asks.", as: ada, do: create(request("{user: ada, groups: [acme-developers]}"))},
			"an owner's":    {reason: "Owners enter everything.", as: owner, do: create(request("null"))},
			"unsigned":      {reason: "It would pass for an owner's.", as: ada, do: create(request("null")), want: "spec.requester"},
			"another name":  {reason: "It would get what Ben may have.", as: ada, do: create(request("{user: ben}")), want: "spec.requester"},
			"another group": {reason: "As above.", as: ada, do: create(request("{user: ada, groups: [pair]}")), want: "spec.requester"},
		},
	}
}

func attemptsOnColleagues() map[string]attempt {
	const adas, dev = "Environment.steading.dev/v1alpha1 tenant-acme/adas", "Environment.steading.dev/v1alpha1 tenant-acme/dev"
	const stop = "spec: {state: Stopped}"
	ada, ben := member("ada"), member("ben", "pair")
	own := func(more string) string {
		return environment("test", "tenant-acme", "{type: runtime, person: ada, "+more+"}")
	}
	all := map[string]attempt{
		"her own":                   {reason: "What it named before may stay.", as: ada, do: change(adas, stop)},
		"deleting her own":          {reason: "It is hers.", as: ada, do: remove(adas)},
		"shared for work":           {reason: "Ben is in the group.", as: ben, do: change(adas, stop)},
		"an owner who is a member":  {reason: "Owners keep their rights.", as: member("olga", "acme-admins"), do: change(adas, "spec: {person: ben}")},
		"a CI job changes":          {reason: "Its role holds as before.", as: user{name: "ci"}, do: change(adas, stop)},
		"a CI job applies":          {reason: "As above.", as: user{name: "ci"}, do: apply(environment("test", "tenant-acme", runtimeType))},
		"nobody's":                  {reason: "It would escape her limit.", as: ada, do: create(environment("test", "tenant-acme", runtimeType)), want: `set spec.person to "ada"`},
		"in another's name":         {reason: "As above.", as: ben, do: create(own("")), want: `set spec.person to "ben"`},
		"taking the owners'":        {reason: "The stored claim decides.", as: ada, do: change(dev, "spec: {person: ada}"), want: "belongs to the owners"},
		"shared to open":            {reason: "That is not work.", as: member("cy"), do: change(adas, stop), want: "belongs to ada"},
		"a user named as the group": {reason: "Kinds are kept apart.", as: member("pair"), do: change(adas, stop), want: "belongs to ada"},
		"giving it up":              {reason: "It would escape her limit.", as: ada, do: change(adas, "spec: {person: null}"), want: "hand the environment over"},
		"sharing it on":             {reason: "Ada decides.", as: ben, do: change(adas, "spec: {sharedWith: [{kind: User, name: dan}]}"), want: "spec.sharedWith"},
		"making it public":          {reason: "As above.", as: ben, do: change(adas, "spec: {expose: {access: Public}}"), want: "spec.expose"},
		"letting it expire":         {reason: "That deletes it.", as: ben, do: change(adas, "spec: {expireAfter: 1h}"), want: "spec.expireAfter"},
		"an owner reference":        {reason: "As above.", as: ben, do: change(adas, "metadata: {ownerReferences: [{apiVersion: v1, kind: Secret, name: a, uid: a}]}"), want: "ownerReferences"},
		"deleting a shared one":     {reason: "Ada decides.", as: ben, do: remove(adas), want: "ask them to delete it"},
		"a backup":                  {reason: "It may be a colleague's.", as: ada, do: create(own("from: {environment: dev}")), want: "spec.from"},
		"another backup":            {reason: "As above.", as: ada, do: change(adas, "spec: {from: {environment: placed}}"), want: "spec.from"},
		"another kind":              {reason: "Only the ConfigMap went along.", as: ada, do: change(adas, "spec: {runtime: {envFrom: [{kind: Secret, name: handed}]}}"), want: "Secret/handed"},
		"the person's Secret":       {reason: "Only those that it names are shared.", as: ben, do: change(adas, "spec: {runtime: {envFrom: [{kind: Secret, name: user--ada.git}]}}"), want: "not open to you"},
	}
	for field, spec := range references {
		all[field+", hers"] = attempt{reason: "She wrote it.", as: ada, do: create(own(fmt.Sprintf(spec, names.PersonalPrefix("ada")+"git")))}
		all[field+", the team's"] = attempt{reason: "An owner has opened it.", as: ada, do: create(own(fmt.Sprintf(spec, names.TeamPrefix+"npm")))}
		all[field+", another"] = attempt{reason: "Her container would show it.", as: ada, do: create(own(fmt.Sprintf(spec, "edge"))), want: "Secret/edge is not open to you"}
	}
	return all
}

func attemptsOnPersonalSecrets() map[string]attempt {
	ada := member("ada")
	object := func(kind, metadata string) string {
		return "apiVersion: v1\nkind: " + kind + "\nmetadata: {namespace: tenant-acme, " + metadata + "}\n"
	}
	token := object("Secret", "name: user--ada.a, annotations: {kubernetes.io/service-account.name: default}") + "type: kubernetes.io/service-account-token"
	all := map[string]attempt{
		"her ConfigMap": {reason: "As a Secret.", as: ada, do: create(object("ConfigMap", "name: user--ada.a"))},
		"a CI job":      {reason: "Its role holds as before.", as: user{name: "ci"}, do: create(object("Secret", "name: later"))},
		"a free name":   {reason: "A Context may name it later.", as: ada, do: create(object("Secret", "name: later")), want: `begin the name with "user--ada."`},
		"a longer name": {reason: "It is Adam's.", as: ada, do: create(object("Secret", "name: user--adam.git")), want: "only personal Secrets"},
		"the team's":    {reason: "Only owners open one.", as: ada, do: create(object("ConfigMap", "name: team--npm")), want: "only personal ConfigMaps"},
		"a token":       {reason: "Her container would show it.", as: ada, do: create(token), want: "token of a ServiceAccount"},
		"a finalizer":   {reason: "Nobody would remove it.", as: ada, do: create(object("Secret", "name: user--ada.a, finalizers: [example.com/a]")), want: "finalizer"},
	}
	for _, name := range []string{"ada", "oidc:Ada.L@example.com", "ada-2e", "zoë", "https://id.example.com/#7"} {
		all["of "+name] = attempt{reason: "Go and CEL derive the same prefix.", as: member(name), do: create(object("Secret", "name: "+names.PersonalPrefix(name)+"git"))}
	}
	return all
}
