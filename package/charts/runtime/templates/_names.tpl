{{/* The release's name, which apis/names derives likewise. */}}
{{- define "runtime.name" -}}
{{ .Values.tenant }}-devops
{{- end }}

{{/* What the pods are found by. Never changes. */}}
{{- define "runtime.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ include "runtime.name" . }}
{{- end }}

{{/* Labels of every object. */}}
{{- define "runtime.labels" -}}
{{ include "runtime.selector" . }}
app.kubernetes.io/component: devops
app.kubernetes.io/part-of: steading
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Labels of the runtime's Deployment. No other object has the version, because each change would then patch that object. */}}
{{- define "runtime.versionedLabels" -}}
{{ include "runtime.labels" . }}
app.kubernetes.io/version: {{ .Values.version | trunc 63 | trimAll "-_." | quote }}
{{- end }}

{{/* What a service's pod is found by: list of root and the service's name. Never changes. */}}
{{- define "runtime.serviceSelector" -}}
app.kubernetes.io/name: service
app.kubernetes.io/instance: {{ include "runtime.name" (index . 0) }}
steading.dev/service: {{ index . 1 | quote }}
{{- end }}

{{/* Labels of a service's objects, by the same list. */}}
{{- define "runtime.serviceLabels" -}}
{{ include "runtime.serviceSelector" . }}
app.kubernetes.io/part-of: steading
{{- end }}
