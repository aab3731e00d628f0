package install

import "testing"

func TestAnUpgradeListsTheEnvironmentsThatItRestarts(t *testing.T) {
	at := installed(t).with(answers{"/apis/runtime.steading.dev/v1alpha1/namespaces/steading-system/releases": `items:
- spec: {forProvider: {identity: {tenant: acme, environment: old}, power: Running, chart: {version: 0.7.0}}}
- spec: {forProvider: {identity: {tenant: acme, environment: stopped}, power: Stopped, chart: {version: 0.7.0}}}
- spec: {forProvider: {identity: {tenant: acme, environment: recent}, power: Running, chart: {version: 0.8.0}}}
- spec: {forProvider: {identity: {tenant: acme, environment: recent}, power: Running, chart: {version: 0.1.0}, component: {name: db}}}`})
	at.want(t, "install --version v0.11.0 --dry-run", "will restart once", "acme/old (runtime chart 0.7.0)", "!acme/stopped", "!acme/recent")
	at.want(t, "install --version v0.10.0 --dry-run", "!will restart once")
}
