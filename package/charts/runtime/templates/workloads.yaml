{{- range .Values.workloads }}
{{- $labels := ternary (include "runtime.serviceLabels" (list $ .service)) (include "runtime.labels" $) (hasKey . "service") }}
{{- if .settings }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .secret }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
data: {{ toJson .settings }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- ternary $labels (include "runtime.versionedLabels" $) (hasKey . "service") | nindent 4 }}
  annotations: {{ include "runtime.json" .annotations }}
spec: {{ include "runtime.json" .spec }}
{{- end }}
