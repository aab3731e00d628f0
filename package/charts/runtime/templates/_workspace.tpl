{{/* Where the home is mounted. */}}
{{- define "runtime.home" -}}
{{ .Values.workspace.homePath | default "/home/steading" }}
{{- end }}

{{/* The mounts of the home's volume. An ordinary image gets folders of it: databases refuse one that has lost+found in it. Each
VOLUME needs a mount at its very path, or the container runtime covers it with a folder that ends with the container. */}}
{{- define "runtime.homeMount" -}}
- name: home
  mountPath: {{ include "runtime.home" . | quote }}
  {{- if .Values.workspace.ordinary }}
  subPath: image
  {{- end }}
{{- $taken := list (include "runtime.home" .) }}
{{- range .Values.stack.runtime.mounts }}{{ $taken = append $taken .mountPath }}{{ end }}
{{- range .Values.workspace.volumes }}
{{- if not (has .path $taken) }}
- name: home
  mountPath: {{ include "runtime.text" .path }}
  subPath: {{ include "runtime.text" .folder }}
{{- end }}
{{- end }}
{{- end }}

{{/* The folder of the clone. */}}
{{- define "runtime.clone" -}}
{{ include "runtime.home" . }}/{{ base .Values.workspace.repository.url | splitList ":" | last | trimSuffix ".git" }}
{{- end }}

{{/* Somebody's text, such that neither YAML nor Helm changes it. */}}
{{- define "runtime.text" -}}
{{ . | default "" | quote | replace "<" "\\x3c" }}
{{- end }}

{{/* Somebody's text, or a list of texts, such that neither YAML nor the kubelet's $(NAME) changes it. */}}
{{- define "runtime.literal" -}}
{{- if kindIs "slice" . -}}
[{{ range . }}{{ include "runtime.literal" . }}, {{ end }}]
{{- else -}}
{{ include "runtime.text" (. | default "" | replace "$" "$$") }}
{{- end }}
{{- end }}

{{/* What the runtime's container shares with the one that clones for it: image, user, variables, limits and mounts. */}}
{{- define "runtime.container" -}}
{{- $w := .Values.workspace -}}
{{- $own := dict }}
{{- range $w.env }}{{ $_ := set $own .name true }}{{ end -}}
image: {{ .Values.image | quote }}
env:
- name: STEADING_TENANT
  value: {{ .Values.tenant | quote }}
- name: STEADING_ENVIRONMENT
  value: {{ .Values.environment | quote }}
- name: STEADING_NAMESPACE
  value: {{ .Release.Namespace | quote }}
- name: STEADING_VERSION
  value: {{ .Values.version | quote }}
{{- if not $w.ordinary }}
- name: STEADING_MCP_PORT
  value: {{ int64 .Values.runtime.ports.mcp | toString | quote }}
- name: STEADING_METRICS_PORT
  value: {{ int64 .Values.runtime.ports.metrics | toString | quote }}
{{- end }}
{{- if not (or $own.HOME (and $w.ordinary $w.homePath)) }}
- name: HOME
  value: {{ include "runtime.home" . | quote }}
{{- end }}
{{- if and .Values.docker.enabled (not $own.DOCKER_HOST) }}
- name: DOCKER_HOST
  value: unix:///run/docker/docker.sock
{{- end }}
{{- with $w.ready.port }}
- name: STEADING_READY_PORT
  value: {{ int64 . | toString | quote }}
{{- end }}
{{- if $w.repository.url }}
- name: STEADING_REPOSITORY
  value: {{ include "runtime.clone" . | quote }}
{{- end }}
{{- range $w.env }}
- name: {{ .name | quote }}
  value: {{ include "runtime.literal" (.value | default "") }}
{{- end }}
{{- if $w.variables }}
envFrom:
- secretRef:
    name: {{ include "runtime.name" . }}-variables
{{- end }}
resources: {{- toYaml .Values.runtime.resources | nindent 2 }}
securityContext:
  {{- if not $w.ordinary }}
  runAsNonRoot: true
  runAsUser: {{ int64 .Values.runtime.user }}
  runAsGroup: {{ int64 .Values.runtime.user }}
  allowPrivilegeEscalation: false
  capabilities:
    drop: [ALL]
  {{- end }}
  seccompProfile:
    type: RuntimeDefault
volumeMounts:
{{ include "runtime.homeMount" . }}
{{- if .Values.docker.enabled }}
- name: docker-socket
  mountPath: /run/docker
{{- end }}
{{- if $w.enabled }}
- name: agent
  mountPath: /.steading/bin
  readOnly: true
{{- end }}
{{- if $w.shmSize }}
- name: shm
  mountPath: /dev/shm
{{- end }}
{{- if $w.credential }}
- name: git
  mountPath: /.steading/git
  readOnly: true
{{- end }}
{{- end }}

{{/* Init containers of a workspace. */}}
{{- define "runtime.prepare" -}}
- name: agent
  image: {{ include "runtime.agent" . | quote }}
  args: [install, /.steading/bin/agent]
  resources: {{- toYaml .Values.runtime.resources | nindent 4 }}
  securityContext:
    runAsNonRoot: true
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop: [ALL]
    seccompProfile:
      type: RuntimeDefault
  volumeMounts:
  - name: agent
    mountPath: /.steading/bin
{{- with .Values.workspace }}
{{- if .ordinary }}
# In the runtime's image and without its mounts, where the image's files, user and VOLUMEs can be seen.
{{- $command := list "/.steading/bin/agent" "prepare" (include "runtime.number" $.Values.home.size) .homePath .workingDir }}
{{- range .volumes }}{{ $command = append $command .path }}{{ end }}
- name: prepare
  image: {{ $.Values.image | quote }}
  command: {{ include "runtime.literal" $command }}
  resources: {{- toYaml $.Values.runtime.resources | nindent 4 }}
  securityContext:
    seccompProfile:
      type: RuntimeDefault
  volumeMounts:
  - name: home
    mountPath: /.steading/volume
  - name: agent
    mountPath: /.steading/bin
    readOnly: true
{{- end }}
{{- end }}
{{- with .Values.workspace.repository }}
{{- if .url }}
# In the runtime's image, so that the files belong to its user.
- name: clone
  command: {{ include "runtime.literal" (list "/.steading/bin/agent" "clone" .url .ref (include "runtime.clone" $)) }}
  {{- include "runtime.container" $ | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}

{{/* What a probe of an ordinary image does. */}}
{{- define "runtime.check" -}}
{{- with .Values.workspace.ready -}}
{{- if .command -}}
exec:
  command: {{ include "runtime.literal" (concat (list "/.steading/bin/agent" "check" "--") .command) }}
{{- else if .path -}}
httpGet: {port: {{ int64 .port }}, path: {{ include "runtime.text" .path }}}
{{- else -}}
tcpSocket: {port: {{ int64 .port }}}
{{- end }}
timeoutSeconds: 10
{{- end }}
{{- end }}
