{{- /* Applies the overrides in .runtimes to a document, if it is a DeploymentRuntimeConfig. */ -}}
{{- define "steading.runtime" -}}
{{- $object := fromYaml .document -}}
{{- $wanted := dict -}}
{{- if eq $object.kind "DeploymentRuntimeConfig" -}}
{{- $wanted = get .runtimes $object.metadata.name | default dict -}}
{{- end -}}
{{- if $wanted -}}
{{- $deployment := $object.spec.deploymentTemplate.spec -}}
{{- with $wanted.replicas }}{{ $_ := set $deployment "replicas" (int .) }}{{ end -}}
{{- with $wanted.resources }}{{ include "steading.resources" (dict "resources" (first $deployment.template.spec.containers).resources "overrides" .) }}{{ end -}}
{{- with $wanted.serviceAccountAnnotations }}{{ $_ := set $object.spec.serviceAccountTemplate.metadata "annotations" . }}{{ end -}}
{{- with $wanted.caBundle }}{{ include "steading.caBundle" (dict "pod" $deployment.template.spec "configMap" .) }}{{ end -}}
{{ toYaml $object }}
{{- else -}}
{{ .document }}
{{- end -}}
{{- end -}}
{{- /* Merges overrides into a container's resources. A CPU limit caps the default request, because Kubernetes rejects a higher request. */ -}}
{{- define "steading.resources" -}}
{{- $limit := dig "limits" "cpu" "" .overrides -}}
{{- if and $limit (lt (include "steading.millicores" $limit | float64) (include "steading.millicores" .resources.requests.cpu | float64)) -}}
{{- $_ := set .resources.requests "cpu" $limit -}}
{{- end -}}
{{- $_ := mustMergeOverwrite .resources .overrides -}}
{{- end -}}
{{- /* Converts an amount of CPU, such as 0.5 or 500m, to millicores. */ -}}
{{- define "steading.millicores" -}}
{{- if hasSuffix "m" (toString .) }}{{ trimSuffix "m" . }}{{ else }}{{ mulf . 1000 }}{{ end -}}
{{- end -}}
{{- /* Mounts a ConfigMap's CA certificates into a pod. The process trusts them in addition to those of its image. */ -}}
{{- define "steading.caBundle" -}}
{{- $folder := "/etc/steading/ca" -}}
{{- $container := first .pod.containers -}}
{{- $_ := set $container "env" (append $container.env (dict "name" "SSL_CERT_DIR" "value" $folder)) -}}
{{- $_ := set $container "volumeMounts" (append $container.volumeMounts (dict "name" "ca" "mountPath" $folder "readOnly" true)) -}}
{{- $_ := set .pod "volumes" (append .pod.volumes (dict "name" "ca" "configMap" (dict "name" .configMap))) -}}
{{- end -}}
