{{- range .Values.stack.volumes }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .claim }}
  namespace: {{ $.Release.Namespace }}
  labels:
    app.kubernetes.io/instance: {{ include "runtime.name" $ }}
    app.kubernetes.io/part-of: steading
    steading.dev/volume: {{ .name | quote }}
    steading.dev/kept: "true"
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with $.Values.home.storageClassName }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources:
    requests:
      storage: {{ .size | quote }}
{{- end }}
{{- range .Values.stack.hosts }}
{{- $selector := ternary (include "runtime.serviceSelector" (list $ .service)) (include "runtime.selector" $) (hasKey . "service") | fromYaml }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .name | quote }}
  namespace: {{ $.Release.Namespace }}
  labels: {{ merge (dict "app.kubernetes.io/part-of" "steading") $selector | toJson }}
{{- with .revision }}{{ $_ := set $selector "steading.dev/revision" . }}{{ end }}
spec: {{ set .spec "selector" $selector | toJson }}
{{- end }}
