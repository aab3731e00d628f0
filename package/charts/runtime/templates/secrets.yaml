{{- range $suffix, $data := dict "variables" .Values.workspace.variables "git" .Values.workspace.credential }}
{{- if $data }}
{{- /* The agent gives the credential to the server of this URL only. */}}
{{- if eq $suffix "git" }}{{ $data = merge (dict "url" (b64enc $.Values.workspace.repository.url)) $data }}{{ end }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "runtime.name" $ }}-{{ $suffix }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "runtime.labels" $ | nindent 4 }}
data: {{ toJson $data }}
{{- end }}
{{- end }}
