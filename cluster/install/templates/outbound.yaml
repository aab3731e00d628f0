{{- /* The company's CA, for the providers and for the login service. */ -}}
{{- with (.Values.outbound | default dict).caBundle }}
{{- $bundle := . }}
{{- range list "crossplane-system" "steading-system" }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: steading-outbound, namespace: {{ . }}, labels: {app.kubernetes.io/part-of: steading}}
data: {ca.crt: {{ toJson $bundle }}}
{{- end }}
{{- end }}
