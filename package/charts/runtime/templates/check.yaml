{{- /* Refuses what the schema cannot. Makes nothing. */ -}}
{{- if not .Values.workloads }}
{{- fail "cannot deploy the runtime: this chart only places the pods that provider-runtime builds, and got none: upgrade provider-runtime, or use the runtime chart of its version" }}
{{- end }}
{{- if and .Values.namespace (ne .Values.namespace .Release.Namespace) }}
{{- fail (printf "cannot deploy the runtime: its namespace is %s, the release is being installed into %s: install it into %s" .Values.namespace .Release.Namespace .Values.namespace) }}
{{- end }}
{{- if eq (int64 .Values.runtime.ports.mcp) (int64 .Values.runtime.ports.metrics) }}
{{- fail (printf "cannot deploy the runtime: runtime.ports.mcp and runtime.ports.metrics are both %d: give them different ports" (int64 .Values.runtime.ports.mcp)) }}
{{- end }}
{{- include "runtime.fit" . }}
