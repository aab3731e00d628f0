{{- $hasRules := not .Values.workspace.ordinary }}
{{- range .Values.workspace.ports }}{{ $hasRules = or $hasRules .exposed }}{{ end -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "runtime.name" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "runtime.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "runtime.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  {{- /* Omit an empty list: the API server drops it, so each upgrade would patch it again. */}}
  {{- if $hasRules }}
  ingress:
  {{- end }}
  {{- range .Values.workspace.ports }}
  {{- if .exposed }}
  - ports:
    - port: {{ int64 .port }}
  {{- end }}
  {{- end }}
  {{- if not .Values.workspace.ordinary }}
  - ports:
    - port: mcp
  - ports:
    - port: metrics
    from:
    - podSelector: {}
    - namespaceSelector:
        matchLabels: {{- toYaml .Values.metrics.scraperNamespaceLabels | nindent 10 }}
  {{- end }}
