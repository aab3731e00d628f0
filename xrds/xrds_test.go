// Package xrds_test tests the generated definitions as Crossplane and the API server process them.
package xrds_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/xcrd"
	xpv1 "github.com/crossplane/crossplane/apis/v2/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	extvalidation "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/test/upgrade/recorded"
	"github.com/steading-dev/steading/test/upgrade/released"
)

// definitions returns the CRDs that Crossplane generates from the XRDs in this folder, by kind.
func definitions(t *testing.T) map[string]*extv1.CustomResourceDefinition {
	t.Helper()
	files, err := filepath.Glob("*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no definitions: %v", err)
	}
	crds := map[string]*extv1.CustomResourceDefinition{}
	for _, f := range files {
		raw, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		xrd := &xpv1.CompositeResourceDefinition{}
		if err := yaml.UnmarshalStrict(raw, xrd); err != nil {
			t.Fatalf("%s: %v", f, err)
		}
		xrd.SetUID("11111111-2222-3333-4444-555555555555")
		composite, err := xcrd.ForCompositeResource(xrd)
		if err != nil {
			t.Fatalf("%s: %v", f, err)
		}
		claim, err := xcrd.ForCompositeResourceClaim(xrd)
		if err != nil {
			t.Fatalf("%s: %v", f, err)
		}
		crds[composite.Spec.Names.Kind], crds[claim.Spec.Names.Kind] = composite, claim
	}
	return crds
}

// ofProviders returns the CRDs of the managed resources, which embed parts of the claims' specs.
func ofProviders(t *testing.T) map[string]*extv1.CustomResourceDefinition {
	t.Helper()
	files, err := filepath.Glob("../package/provider-*/crds/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no definitions: %v", err)
	}
	crds := map[string]*extv1.CustomResourceDefinition{}
	for _, f := range files {
		raw, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		crd := &extv1.CustomResourceDefinition{}
		if err := yaml.UnmarshalStrict(raw, crd); err != nil {
			t.Fatalf("%s: %v", f, err)
		}
		crds[crd.Name] = crd
	}
	return crds
}

func TestAPIServerAcceptsEveryDefinition(t *testing.T) {
	all := definitions(t)
	maps.Copy(all, ofProviders(t))
	for kind, crd := range all {
		extv1.SetDefaults_CustomResourceDefinition(crd)
		extv1.SetDefaults_CustomResourceDefinitionSpec(&crd.Spec)
		internal := &apiextensions.CustomResourceDefinition{}
		if err := extv1.Convert_v1_CustomResourceDefinition_To_apiextensions_CustomResourceDefinition(crd, internal, nil); err != nil {
			t.Fatal(err)
		}
		for _, err := range extvalidation.ValidateCustomResourceDefinition(context.Background(), internal) {
			if !strings.Contains(err.Field, "status.storedVersions") { // The API server sets this field.
				t.Errorf("%s: %v", kind, err)
			}
		}
	}
}

func TestEveryFieldIsExplained(t *testing.T) {
	for kind, crd := range definitions(t) {
		if strings.HasPrefix(kind, "X") {
			continue
		}
		schema := crd.Spec.Versions[0].Schema.OpenAPIV3Schema
		for _, part := range []string{"spec", "status"} {
			explained(t, kind+"."+part, schema.Properties[part])
		}
	}
}

// crossplanes lists the fields that Crossplane adds. Crossplane provides their descriptions.
var crossplanes = map[string]bool{
	"conditions": true, "connectionDetails": true, "claimConditionTypes": true, "resourceRef": true, "compositionRef": true, "compositionSelector": true,
	"compositionRevisionRef": true, "compositionRevisionSelector": true, "compositionUpdatePolicy": true, "compositeDeletePolicy": true,
	"publishConnectionDetailsTo": true, "writeConnectionSecretToRef": true,
}

func explained(t *testing.T, path string, s extv1.JSONSchemaProps) {
	t.Helper()
	for name, p := range s.Properties {
		if crossplanes[name] {
			continue
		}
		if p.Description == "" && !leafOfSchemaless(p) {
			t.Errorf("%s.%s: kubectl explain has nothing to say", path, name)
		}
		explained(t, path+"."+name, p)
		if p.Items != nil && p.Items.Schema != nil {
			explained(t, path+"."+name+"[]", *p.Items.Schema)
		}
	}
}

func leafOfSchemaless(p extv1.JSONSchemaProps) bool {
	return p.XPreserveUnknownFields != nil && *p.XPreserveUnknownFields
}

// checker validates claims as the API server would.
type checker struct {
	schema     *structuralschema.Structural
	openapi    validation.SchemaValidator
	expression *cel.Validator
}

// compiled caches the result of checkers, because compiling the CEL rules takes seconds.
var compiled map[string]checker

func checkers(t *testing.T) map[string]checker {
	t.Helper()
	if compiled == nil {
		compiled = compileCheckers(t)
	}
	return compiled
}

func compileCheckers(t *testing.T) map[string]checker {
	t.Helper()
	cs := map[string]checker{}
	for kind, crd := range definitions(t) {
		internal := &apiextensions.JSONSchemaProps{}
		if err := extv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(crd.Spec.Versions[0].Schema.OpenAPIV3Schema, internal, nil); err != nil {
			t.Fatal(err)
		}
		s, err := structuralschema.NewStructural(internal)
		if err != nil {
			t.Fatal(err)
		}
		v, _, err := validation.NewSchemaValidator(internal)
		if err != nil {
			t.Fatal(err)
		}
		cs[kind] = checker{schema: s, openapi: v, expression: cel.NewValidator(s, true, celconfig.PerCallLimit)}
	}
	return cs
}

// check applies defaults and returns an object's validation errors. old is the object that it replaces, or nil.
func (c checker) check(obj, old map[string]any) error {
	defaulting.Default(obj, c.schema)
	var errs []error
	for _, err := range validation.ValidateCustomResource(nil, obj, c.openapi) {
		errs = append(errs, err)
	}
	var before any
	if old != nil {
		before = old
	}
	cels, _ := c.expression.Validate(context.Background(), nil, c.schema, obj, before, celconfig.RuntimeCELCostBudget)
	for _, err := range cels {
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

func TestExamplesAreValid(t *testing.T) { wantValidClaims(t, "../cluster/examples") }

// The record of the public interface has no CEL rules, so only this test notices a rule that rejects a stored claim.
func TestTheClaimsOfEachReleaseAreValid(t *testing.T) {
	for _, r := range released.All {
		wantValidClaims(t, filepath.Join("..", recorded.Dir(r), "claims.yaml"))
	}
}

func TestAManifestThatAReleaseGeneratedIsValid(t *testing.T) {
	wantValidClaims(t, "../kubectl/command/up/testdata/v0.9.0")
}

// wantValidClaims checks the claims in a YAML file, or in the YAML files of a directory.
func wantValidClaims(t *testing.T, root string) {
	t.Helper()
	cs := checkers(t)
	checked := 0
	err := filepath.WalkDir(root, func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() || filepath.Ext(path) != ".yaml" {
			return err
		}
		raw, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		raw = bytes.ReplaceAll(raw, []byte("${EDGE_CA}"), []byte("Q0E=")) // The variable is substituted when the files are applied.
		raw = bytes.ReplaceAll(raw, []byte("${STEADING_REGISTRY}"), []byte("registry.example"))
		dec := utilyaml.NewYAMLOrJSONDecoder(bytes.NewReader(raw), 4096)
		for {
			var document json.RawMessage
			if err := dec.Decode(&document); errors.Is(err, io.EOF) {
				return nil
			} else if err != nil {
				return err
			}
			u := &unstructured.Unstructured{}
			if err := utiljson.Unmarshal(document, &u.Object); len(document) > 0 && err != nil { // Like the API server, this keeps integers.
				return err
			}
			if c, ok := cs[u.GetKind()]; ok {
				checked++
				if err := c.check(u.Object, nil); err != nil {
					t.Errorf("%s: %s %s: %v", path, u.GetKind(), u.GetName(), err)
				}
			}
		}
	})
	if err != nil || checked == 0 {
		t.Fatalf("checked %d claims: %v", checked, err)
	}
}

// TestInvalidClaimsGetTheExpectedMessage checks, for each rule of a schema, a claim that violates it and the message that the user sees.
func TestInvalidClaimsGetTheExpectedMessage(t *testing.T) {
	cs := checkers(t)
	cases := map[string]struct{ kind, spec, old, want string }{
		"UnknownType":             {"Environment", `{type: cloud}`, "", `supported values: "runtime", "remote-agent", "local-agent"`},
		"TypeIsImmutable":         {"Environment", `{type: runtime}`, `{type: local-agent}`, "type is immutable"},
		"ComponentsOfAnAgent":     {"Environment", `{type: local-agent, components: [{name: db, chart: postgres, version: 1.2.0}]}`, "", "set 'type: runtime'"},
		"ImageLeavesItsPath":      {"Environment", `{type: runtime, runtime: {image: "ghcr.io/acme/../globex/x"}}`, "", "spec.runtime.image"},
		"RuntimeOfAnAgent":        {"Environment", `{type: local-agent, runtime: {image: node}}`, "", "set 'type: runtime'"},
		"PortCalledMCP":           {"Environment", `{type: runtime, runtime: {ports: [{name: mcp, port: 1}]}}`, "", "choose another name"},
		"PortCalledAsComponent":   {"Environment", `{type: runtime, runtime: {ports: [{name: db, port: 1}]}, components: [{name: db, chart: postgres, version: 1.2.0}]}`, "", "rename the port or the component"},
		"VariableOfThePlatform":   {"Environment", `{type: runtime, runtime: {env: [{name: STEADING_TENANT}]}}`, "", "set by the platform"},
		"HomeWithoutUnit":         {"Environment", `{type: runtime, runtime: {home: {size: 3}}}`, "", "with a unit"},
		"HomeOverTheAgent":        {"Environment", `{type: runtime, runtime: {home: {path: /.steading}}}`, "", "spec.runtime.home.path"},
		"PasswordInTheURL":        {"Environment", `{type: runtime, repository: {url: "https://me:pw@example.com/a"}}`, "", "spec.repository.url"},
		"CloneAboveTheHome":       {"Environment", `{type: runtime, repository: {url: "https://example.com/a/.."}}`, "", "spec.repository.url"},
		"CredentialInTheClear":    {"Environment", `{type: runtime, repository: {url: "http://example.com/a", secretRef: {name: git}}}`, "", "only over HTTPS or SSH"},
		"PeriodWithoutUnit":       {"Environment", `{type: runtime, expireAfter: "14"}`, "", "such as 90m or 14d"},
		"VersionAsTag":            {"Environment", `{type: runtime, version: "22", runtime: {image: "example.com:5000/node"}}`, "", "add the tag to runtime.image"},
		"SSHWithoutKey":           {"Environment", `{type: runtime, repository: {url: "git@example.com:a/b.git"}}`, "", "ssh-privatekey and known_hosts"},
		"OptionAsHost":            {"Environment", `{type: runtime, repository: {url: "ssh://-v/a", secretRef: {name: git}}}`, "", "spec.repository.url"},
		"OptionAsPath":            {"Environment", `{type: runtime, repository: {url: "git@example.com:-a/b", secretRef: {name: git}}}`, "", "spec.repository.url"},
		"TokenAsUser":             {"Environment", `{type: runtime, repository: {url: "https://glpat-abc@example.com/a"}}`, "", "looks like a token"},
		"HoursByTheClock":         {"Environment", `{type: runtime, hours: [{start: "08:00", durationSeconds: 60}]}`, "", "cron expression"},
		"VersionIsNoTag":          {"Environment", `{type: runtime, version: "a/b"}`, "", "spec.version"},
		"AllowWithoutIsolation":   {"Environment", `{type: runtime, network: {allow: [{namespace: git}]}}`, "", "set 'isolated: true'"},
		"AllowOnlyAPort":          {"Environment", `{type: runtime, network: {isolated: true, allow: [{port: 443}]}}`, "", "either cidr or namespace"},
		"AllowTwoInOne":           {"Environment", `{type: runtime, network: {isolated: true, allow: [{cidr: 10.0.0.0/8, namespace: git}]}}`, "", "either cidr or namespace"},
		"AllowAHostName":          {"Environment", `{type: runtime, network: {isolated: true, allow: [{cidr: git.example.com}]}}`, "", "write a network"},
		"IsolatedDocker":          {"Environment", `{type: runtime, network: {isolated: true}, docker: {enabled: true}}`, "", "docker is privileged"},
		"ServiceIsNoName":         {"Environment", `{type: runtime, expose: {services: ["Mcp"]}}`, "", "spec.expose.services"},
		"ComponentOutside":        {"Environment", `{type: runtime, components: [{name: db, chart: "a/../../private", version: 1.2.0}]}`, "", "spec.components[0].chart"},
		"ValuesOfAnotherTenant":   {"Environment", `{type: runtime, components: [{name: db, chart: postgres, version: 1.2.0, valuesFrom: [{kind: Secret, name: ../../tenant-globex/secrets/x}]}]}`, "", "spec.components[0].valuesFrom[0].name"},
		"ComponentCalledDevops":   {"Environment", `{type: runtime, components: [{name: devops, chart: postgres, version: 1.2.0}]}`, "", "reserved for the runtime's own objects"},
		"ComponentCalledMCP":      {"Environment", `{type: runtime, components: [{name: mcp, chart: postgres, version: 1.2.0}]}`, "", "reserved for the runtime's own objects"},
		"ComponentCalledEdge":     {"Environment", `{type: runtime, components: [{name: edge, chart: postgres, version: 1.2.0}]}`, "", "reserved for the runtime's own objects"},
		"ComponentCalledHome":     {"Environment", `{type: runtime, components: [{name: devops-home, chart: postgres, version: 1.2.0}]}`, "", "reserved for the runtime's own objects"},
		"SystemOwner":             {"Tenant", `{owners: [{kind: Group, name: "system:authenticated"}]}`, "", "system users and groups cannot own a tenant"},
		"RegistryWithScheme":      {"Tenant", `{registry: {prefix: "https://ghcr.io/acme"}}`, "", "prefix must be host[:port]/path"},
		"RegistryWithTag":         {"Tenant", `{registry: {prefix: "ghcr.io/acme:tag"}}`, "", "without scheme, tag"},
		"RegistryInUpperCase":     {"Tenant", `{registry: {prefix: "ghcr.io/Acme"}}`, "", "a lower-case path"},
		"AccountOfNoNamespace":    {"Tenant", `{owners: [{kind: ServiceAccount, name: ci}]}`, "", "a ServiceAccount needs its namespace"},
		"GroupOfANamespace":       {"Tenant", `{owners: [{kind: Group, name: devs, namespace: ci}]}`, "", "users and groups must not have a namespace"},
		"NegativeCap":             {"Tenant", `{quota: {perEnvironment: {cpu: "-1", memory: 20Gi, storage: 40Gi}}}`, "", "each quantity must be zero or more"},
		"NegativeTotal":           {"Tenant", `{quota: {total: {cpu: "16", memory: -20Gi, storage: 40Gi}}}`, "", "each quantity must be zero or more"},
		"NegativeSize":            {"Environment", `{type: runtime, size: {cpu: "8", memory: 20Gi, storage: "-1"}}`, "", "each quantity must be zero or more"},
		"AmountOfAnExponent":      {"Environment", `{type: runtime, size: {cpu: "1e999999999", memory: 20Gi, storage: 40Gi}}`, "", "without a sign or an exponent"},
		"AmountOfATinyExponent":   {"Environment", `{type: runtime, size: {cpu: "1e-999999999", memory: 20Gi, storage: 40Gi}}`, "", "without a sign or an exponent"},
		"AmountOfABrokenExponent": {"Tenant", `{quota: {total: {cpu: "1e1.5", memory: 20Gi, storage: 40Gi}}}`, "", "without a sign or an exponent"},
		"AmountWithoutName":       {"Tenant", `{quota: {perEnvironment: {cpu: "8", memory: 1000E, storage: 40Gi}}}`, "", "below 1E"},
		"AccountOfNoName":         {"Tenant", `{owners: [{kind: ServiceAccount, name: "Build Bot", namespace: ci}]}`, "", "invalid ServiceAccount name"},
		"AccountInNoNamespace":    {"Tenant", `{owners: [{kind: ServiceAccount, name: ci, namespace: "C I"}]}`, "", "spec.owners[0].namespace"},
		"PullSecretElsewhere":     {"Tenant", `{registry: {prefix: ghcr.io/acme, pullSecretRef: {name: ../../x}}}`, "", "spec.registry.pullSecretRef.name"},
		"NegativeLimit":           {"Tenant", `{quota: {maxEnvironments: -1}}`, "", "spec.quota.maxEnvironments"},
		"ServerWithoutTLS":        {"Context", context1("http://203.0.113.7:6443", `{secretRef: {name: x}}`, ""), "", "spec.server"},
		"ServerWithPath":          {"Context", context1("https://203.0.113.7:6443/x", `{secretRef: {name: x}}`, ""), "", "write the API server's direct URL"},
		"ServerWithoutScheme":     {"Context", context1("203.0.113.7:6443", `{age: a}`, ""), "", "write the server as https://host"},
		"ServerWithoutCA":         {"Context", `{server: "https://a", credentials: {age: a}}`, "", "set 'server' and 'caBundle'"},
		"ZoneWithWildcard":        {"Context", context1("https://a", `{age: a}`, `, zone: "*.a.example"`), "", "write a DNS name"},
		"ServerAndMachine":        {"Context", context1("https://a", `{age: a}`, `, machine: {endpoint: "tcp://a:1"}`), "", "or set 'machine' for a host"},
		"ClusterToMachine":        {"Context", machine(`"tcp://a:1"`, ""), context1("https://a", `{age: a}`, ""), "cannot be changed from a cluster to a machine"},
		"MachineWithZone":         {"Context", machine(`"tcp://a:1"`, ", zone: a.example"), "", "'ingress' and 'zone' need a cluster"},
		"MachineBySocket":         {"Context", machine(`"unix:///a.sock"`, ""), "", "write tcp://host:2376"},
		"MachineOfAnotherEngine":  {"Context", machine(`"process://a"`, ""), machine(`"tcp://a:1"`, ""), "from docker to systemd"},
		"MachineOnAllAddresses":   {"Context", machine(`"tcp://a:1", address: 0.0.0.0`, ""), "", "write one IP address"},
		"DockerWithHostKeys":      {"Context", machine(`"tcp://a:1", hostKeys: [k]`, ""), "", "hostKeys are for process://"},
		"ServerWithoutPort":       {"Context", context1("https://203.0.113.7:badport", `{secretRef: {name: x}}`, ""), "", "spec.server"},
		"ServerWithHugePort":      {"Context", context1("https://203.0.113.7:65536", `{secretRef: {name: x}}`, ""), "", "the port in the server's URL must be a number from 1 to 65535"},
		"ServerWithPortZero":      {"Context", context1("https://[2001:db8::1]:0", `{secretRef: {name: x}}`, ""), "", "the port in the server's URL must be a number from 1 to 65535"},
		"EmptyCiphertext":         {"Context", context1("https://203.0.113.7:6443", `{age: ""}`, ""), "", "spec.credentials.age"},
		"CredentialElsewhere":     {"Context", context1("https://203.0.113.7:6443", `{secretRef: {name: ../x}}`, ""), "", "spec.credentials.secretRef.name"},
		"StoreOfNoName":           {"Context", context1("https://203.0.113.7:6443", `{externalSecret: {key: k, storeRef: {name: "A b"}}}`, ""), "", "spec.credentials.externalSecret.storeRef.name"},
		"IngressClassOfNoName":    {"Context", context1("https://203.0.113.7:6443", `{age: y}`, `, zone: a.example, ingress: {addresses: ["203.0.113.7"], className: "A b"}`), "", "spec.ingress.className"},
		"GatewayOfNoName":         {"Context", context1("https://203.0.113.7:6443", `{age: y}`, `, zone: a.example, ingress: {addresses: ["203.0.113.7"], gatewayRef: {namespace: a, name: "A b"}}`), "", "spec.ingress.gatewayRef.name"},
		"GatewayInNoNamespace":    {"Context", context1("https://203.0.113.7:6443", `{age: y}`, `, zone: a.example, ingress: {addresses: ["203.0.113.7"], gatewayRef: {namespace: a.b, name: a}}`), "", "spec.ingress.gatewayRef.namespace"},
		"NoCredential":            {"Context", context1("https://203.0.113.7:6443", `{}`, ""), "", "exactly one of 'secretRef', 'externalSecret' and 'age'"},
		"TwoCredentials":          {"Context", context1("https://203.0.113.7:6443", `{secretRef: {name: x}, age: y}`, ""), "", "exactly one of 'secretRef', 'externalSecret' and 'age'"},
		"IngressWithoutZone":      {"Context", context1("https://203.0.113.7:6443", `{age: y}`, `, ingress: {addresses: ["203.0.113.7"], className: traefik}`), "", "'ingress' needs 'zone'"},
		"IngressOfTwoKinds":       {"Context", context1("https://203.0.113.7:6443", `{age: y}`, `, zone: a.example, ingress: {addresses: ["203.0.113.7"], className: x, gatewayRef: {namespace: a, name: b}}`), "", "exactly one of className and gatewayRef"},
		"IngressAddressIsNoIP":    {"Context", context1("https://203.0.113.7:6443", `{age: y}`, `, zone: a.example, ingress: {addresses: ["203.0.113.700"], className: x}`), "", "addresses must be IP addresses"},
		"PoolOfNoKind":            {"RunnerPool", pool("", ""), "", "exactly one of pod, vm and engine"},
		"PoolOfTwoKinds":          {"RunnerPool", pool("", `pod: {template: {spec: {}}}, vm: {template: {spec: {}}}`), "", "exactly one of pod, vm and engine"},
		"EmptyTemplate":           {"RunnerPool", pool("", `pod: {template: {}}`), "", "spec.pod.template"}, // Crossplane converts an empty template to null.
		"MinimumAboveMaximum":     {"RunnerPool", pool("", podKind+`, minRunners: 2, maxRunners: 1`), "", "minRunners must not exceed maxRunners"},
		"WindowAboveMaximum":      {"RunnerPool", pool("", podKind+`, maxRunners: 2, schedule: [{start: "0 8 * * 1-5", durationSeconds: 3600, minRunners: 3}]`), "", "minRunners of a schedule must not exceed maxRunners"},
		"FairnessOfAny":           {"RunnerPool", pool("", podKind+`, fairness: Owner`), "", "'fairness' needs 'assignment: Targeted'"},
		"StartsTooLate":           {"RunnerPool", pool("", podKind+`, startupTimeoutSeconds: 120, jobTimeoutSeconds: 60`), "", "startupTimeoutSeconds must not exceed jobTimeoutSeconds"},
		"ScopeOfNothing":          {"RunnerPool", pool(`{}`, podKind), "", "exactly one of instance, organization, user and repository"},
		"ScopeOfTwo":              {"RunnerPool", pool(`{organization: acme, repository: acme/web}`, podKind), "", "exactly one of instance, organization, user and repository"},
		"RepositoryWithoutOwner":  {"RunnerPool", pool(`{repository: web}`, podKind), "", "spec.forgejo.scope.repository"},
		"RepositoryElsewhere":     {"RunnerPool", pool(`{repository: acme/../../admin}`, podKind), "", "spec.forgejo.scope.repository"},
		"OrganizationElsewhere":   {"RunnerPool", pool(`{organization: ../admin}`, podKind), "", "spec.forgejo.scope.organization"},
		"LabelWithItsKind":        {"RunnerPool", pool("", podKind+`, labels: ["docker:host"]`), "", "spec.labels"},
		"LabelsInOne":             {"RunnerPool", pool("", podKind+`, labels: ["a,b"]`), "", "spec.labels"},
		"LabelWithSpace":          {"RunnerPool", pool("", podKind+`, labels: [" docker"]`), "", "spec.labels"},
		"NoLabels":                {"RunnerPool", pool("", podKind+`, labels: []`), "", "spec.labels"},
		"ServerWithUser":          {"RunnerPool", strings.Replace(pool("", podKind), "https://", "https://me:secret@", 1), "", "spec.forgejo.url"},
		"ServerOfNoScheme":        {"RunnerPool", strings.Replace(pool("", podKind), "https://", "", 1), "", "spec.forgejo.url"},
		"TokenOfAnotherTenant":    {"RunnerPool", strings.Replace(pool("", podKind), "{name: forgejo-pat}", "{name: x, key: ../y}", 1), "", "spec.forgejo.tokenSecretRef.key"},
		"PollsAllTheTime":         {"RunnerPool", pool("", podKind+`, pollIntervalSeconds: 1`), "", "spec.pollIntervalSeconds"},
		"TemplateIsNoObject":      {"RunnerPool", pool("", `pod: {template: "x"}`), "", "spec.pod.template"},
		"ClusterWideSecretsStore": {"Context", context1("https://203.0.113.7:6443", `{externalSecret: {key: k, storeRef: {kind: ClusterSecretStore, name: v}}}`, ""), "", `supported values: "SecretStore"`},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			var old map[string]any
			if tc.old != "" {
				old = object(t, tc.old)
			}
			err := cs[tc.kind].check(object(t, tc.spec), old)
			if err == nil || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("have %v, want %q", err, tc.want)
			}
		})
	}
}

func TestContextsAcceptCommonFormats(t *testing.T) {
	c := checkers(t)["Context"]
	for _, spec := range []string{
		context1("HTTPS://Edge.Example:443/", `{age: a}`, ", zone: Services.Example.COM."),
		`{server: "https://a", caBundle: "UEVN\nUEVN\n", credentials: {age: a}}`,
		`{server: "https://a", caBundle: "-----BEGIN CERTIFICATE-----\n", credentials: {age: a}}`,
		machine(`"tcp://[2001:db8::1]:2376"`, ""),
		machine(`"process://deploy@forge.example", hostKeys: [k]`, ""),
	} {
		if err := c.check(object(t, spec), nil); err != nil {
			t.Errorf("%s: %v", spec, err)
		}
	}
}

const podKind = `pod: {template: {spec: {containers: [{name: job, image: alpine}]}}}`

// pool returns a RunnerPool's spec with the given scope and additional fields. An empty scope means an organization.
func pool(scope, more string) string {
	if scope == "" {
		scope = "{organization: acme}"
	}
	if !strings.Contains(more, "labels:") {
		more += ", labels: [docker]"
	}
	return `{forgejo: {url: "https://git.example.com", scope: ` + scope + `, tokenSecretRef: {name: forgejo-pat}}, jobNamespace: acme-ci, ` + strings.TrimPrefix(more, ", ") + `}`
}

// TestAmountsAreAcceptedAsWrittenAndReserialized checks that amounts are accepted both as written and as clients serialize them again.
func TestAmountsAreAcceptedAsWrittenAndReserialized(t *testing.T) {
	cs := checkers(t)
	for _, amount := range []string{"8", "500m", "1.5", "20Gi", "1.5Ti", "0.000000001", "999999999999999999", "999.999999999P", "1.000000001Pi", "36864Mi", "100u"} {
		anew := resource.MustParse(amount)
		for _, a := range []string{amount, anew.String()} {
			if err := cs["Environment"].check(object(t, `{type: runtime, size: {cpu: "`+a+`", memory: 20Gi, storage: 40Gi}}`), nil); err != nil {
				t.Errorf("%s, written %s: %v", amount, a, err)
			}
		}
	}
}

// TestValuesMayBeEmptied checks that null is accepted, because Crossplane writes null into the composite when a claim's values become {}.
func TestValuesMayBeEmptied(t *testing.T) {
	o := object(t, `{type: runtime, components: [{name: db, chart: postgres, version: 1.2.0, values: null}]}`)
	if err := checkers(t)["Environment"].check(o, nil); err != nil {
		t.Error(err)
	}
}

func TestPoolIsAcceptedWithItsDefaults(t *testing.T) {
	o := object(t, pool("", podKind))
	if err := checkers(t)["RunnerPool"].check(o, nil); err != nil {
		t.Fatal(err)
	}
	spec := o["spec"].(map[string]any) //nolint:forcetypeassert // A test.
	for field, want := range map[string]any{
		"minRunners": int64(0), "maxRunners": int64(1), "pollIntervalSeconds": int64(30), "startupTimeoutSeconds": int64(600), "jobTimeoutSeconds": int64(11400),
		"successfulJobsHistoryLimit": int64(3), "failedJobsHistoryLimit": int64(1), "assignment": "Any", "fairness": "None",
	} {
		if have := spec[field]; fmt.Sprint(have) != fmt.Sprint(want) {
			t.Errorf("spec.%s: have %v, want %v its default", field, have, want)
		}
	}
}

func machine(endpoint, more string) string {
	return `{machine: {endpoint: ` + endpoint + `}, credentials: {age: a}` + more + `}`
}

func context1(server, credentials, more string) string {
	return `{server: "` + server + `", caBundle: UEVN, credentials: ` + credentials + more + `}`
}

func object(t *testing.T, spec string) map[string]any {
	t.Helper()
	s := map[string]any{}
	if err := yaml.Unmarshal([]byte(spec), &s); err != nil {
		t.Fatal(err)
	}
	return map[string]any{"spec": s}
}
