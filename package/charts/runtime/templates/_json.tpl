{{/* JSON with somebody's text in it, such that YAML does not change or refuse a character. */}}
{{- define "runtime.json" -}}
{{- $json := toJson . }}
{{- range concat (untilStep 127 160 1) (list 65279 65534 65535) }}{{ $json = replace (printf "%c" .) (printf "\\u%04x" .) $json }}{{ end }}
{{- $json }}
{{- end }}
