{{- /* The version of the runtime chart and the images agent, gate, store and unit. Not a Helm value, because --reuse-values would keep it. */ -}}
{{- define "steading.runtimeChartVersion" -}}0.11.0{{- end -}}

{{- /* The default settings of a new platform, by provider. */ -}}
{{- define "steading.defaults" -}}
{{- $registry := .Values.registry -}}
{{- $flat := eq (index .Chart.Annotations "steading.dev/flat") "true" -}}
runtime:
  runtimeChart:
    repository: {{ $registry }}/{{ ternary "runtime-chart" "charts/runtime" $flat }}
    version: {{ include "steading.runtimeChartVersion" . }}
  canonicalImage: {{ $registry }}/devops
  {{- if ne $registry (index .Chart.Annotations "steading.dev/built-for") }}
  agentImage: {{ $registry }}/agent
  {{- end }}
  allowedImages: [docker.io/library]
  components:
  - prefix: {{ $registry }}{{ ternary "" "/components" $flat }}
  gate: { {{- with (.Values.login | default dict).url }}loginURL: {{ quote . }}{{ if $.Values.login.mcp }}, mcp: true{{ end }}{{ end -}} }
forgejo:
  runnerImage: code.forgejo.org/forgejo/runner:12.13.2
  giteaRunnerImage: docker.io/gitea/runner:3.3.1
{{- if (.Values.objectStore | default dict).enabled }}
backup:
  keysSecretRef: {name: backup-keys}
{{- end }}
{{- end -}}

{{- /* The setting with which provider-backup finds the built-in object store. */ -}}
{{- define "steading.objectStore" -}}
objectStore:
  endpoint: http://steading-store.steading-system.svc:9000
  bucket: backups
  credentialsSecretRef: {name: steading-store}
  {{- with .url }}
  publicEndpoint: {{ quote . }}
  {{- end }}
{{- end -}}

{{- /* The plan that package/setup executes. The Configuration is installed last, and finds its dependencies under the names that
Crossplane would give them. */ -}}
{{- define "steading.plan" -}}
{{- $builtFor := index .Chart.Annotations "steading.dev/built-for" -}}
{{- $packages := list -}}
{{- range list "function-steading" "provider-backup" "provider-engine" "provider-forgejo" "provider-runtime" "configuration-steading" -}}
{{- $kind := splitList "-" . | first | title -}}
{{- $name := append (splitList "/" $builtFor | rest) . | join "-" | replace "." "-" | trunc 63 | replace "_" "" | trimAll "-" -}}
{{- $source := printf "%s/%s:%s" $builtFor . $.Chart.AppVersion -}}
{{- $packages = append $packages (dict "kind" $kind "name" (ternary . $name (eq $kind "Configuration")) "source" $source) -}}
{{- end -}}
{{- $defaults := include "steading.defaults" . | fromYaml -}}
{{- $settings := list -}}
{{- range list "runtime" "forgejo" "engine" "backup" -}}
{{- $given := get ($.Values.settings | default dict) . | default dict -}}
{{- if and $.Values.outbound (has . (list "runtime" "forgejo")) -}}
{{- $given = merge (deepCopy $given) (dict "outbound" $.Values.outbound) -}}
{{- end -}}
{{- if and ($.Values.objectStore | default dict).enabled (eq . "backup") -}}
{{- $given = merge (deepCopy $given) (include "steading.objectStore" $.Values.objectStore | fromYaml) -}}
{{- end -}}
{{- if or $given (hasKey $defaults .) -}}
{{- $settings = append $settings (dict "provider" . "defaults" (get $defaults . | default dict) "given" $given) -}}
{{- end -}}
{{- end -}}
{{ toPrettyJson (dict "packages" $packages "pullSecrets" (.Values.packages.pullSecrets | default list) "settings" $settings) }}
{{- end -}}

{{- /* The metadata of an object that belongs to the Helm hook. The hook's permissions exist only while it runs. */ -}}
{{- define "steading.hook" -}}
name: steading-setup
labels: {app.kubernetes.io/part-of: steading}
annotations:
  helm.sh/hook: post-install,post-upgrade,post-rollback
  helm.sh/hook-weight: {{ quote . }}
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end -}}
