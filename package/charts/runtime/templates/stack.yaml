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
{{- range $s := .Values.stack.services }}
{{- with .settings }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $s.secret }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "runtime.serviceLabels" (list $ $s.name) | nindent 4 }}
data: {{ toJson . }}
{{- end }}
{{- include "runtime.withImages" (list $ (concat .pod.initContainers .pod.containers)) }}
{{- $_ := set .pod "affinity" (include "runtime.together" $ | fromYaml) }}
{{- with $.Values.imagePullSecrets }}{{ $_ := set $s.pod "imagePullSecrets" . }}{{ end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .deployment }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "runtime.serviceLabels" (list $ .name) | nindent 4 }}
  annotations: {{ include "runtime.json" .annotations }}
spec:
  replicas: {{ ternary 0 1 $.Values.stopped }}
  revisionHistoryLimit: 1
  progressDeadlineSeconds: 1800
  minReadySeconds: {{ int64 .minReadySeconds }}
  strategy:
    type: Recreate
  selector:
    matchLabels: {{- include "runtime.serviceSelector" (list $ .name) | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "runtime.serviceSelector" (list $ .name) | nindent 8 }}
        steading.dev/revision: {{ .revision | quote }}
      annotations:
        kubectl.kubernetes.io/default-container: service
        steading.dev/memory: {{ .memory | quote }}
    spec: {{ include "runtime.json" .pod }}
{{- end }}
