{{/* The agent's image. */}}
{{- define "runtime.agent" -}}
{{ printf "%s:%s" .Values.workspace.agent (.Chart.Version | replace "+" "_") }}
{{- end }}

{{/* Keeps the runtime and all services on one node, since they share volumes. The first of them may take any. */}}
{{- define "runtime.together" -}}
podAffinity:
  requiredDuringSchedulingIgnoredDuringExecution:
  - topologyKey: kubernetes.io/hostname
    labelSelector:
      matchLabels:
        app.kubernetes.io/instance: {{ include "runtime.name" . }}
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

{{/* Gives the containers without an image one: list of root and containers. That is the agent's, or the runtime's for the one that has
to see its files. */}}
{{- define "runtime.withImages" -}}
{{- $root := index . 0 }}
{{- range index . 1 }}
{{- $_ := set . "image" (.image | default (ternary $root.Values.image (include "runtime.agent" $root) (eq .name "services"))) }}
{{- end }}
{{- end }}

{{/* JSON with somebody's text in it, such that YAML does not change or refuse a character. */}}
{{- define "runtime.json" -}}
{{- $json := toJson . }}
{{- range concat (untilStep 127 160 1) (list 65279 65534 65535) }}{{ $json = replace (printf "%c" .) (printf "\\u%04x" .) $json }}{{ end }}
{{- $json }}
{{- end }}
