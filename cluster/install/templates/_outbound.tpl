{{- /* Returns the list of environment variables that make a Steading process use the proxy in .Values.outbound. */ -}}
{{- define "steading.proxyVariables" -}}
{{- with .proxy }}
- {name: HTTP_PROXY, value: {{ quote . }}}
- {name: HTTPS_PROXY, value: {{ quote . }}}
- {name: NO_PROXY, value: {{ concat (list ".svc" ".cluster.local" "$(KUBERNETES_SERVICE_HOST)") ($.noProxy | default list) | join "," | quote }}}
{{- end }}
{{- end -}}

{{- /* Applies .Values.outbound to a provider's DeploymentRuntimeConfig. The provider still trusts its image's public root CAs. */ -}}
{{- define "steading.outbound" -}}
{{- $object := fromYaml .document -}}
{{- $template := $object.spec.deploymentTemplate.spec.template -}}
{{- $container := first $template.spec.containers -}}
{{- $env := concat $container.env (include "steading.proxyVariables" .outbound | fromYamlArray | default list) -}}
{{- with .outbound.caBundle -}}
{{- $folder := "/etc/steading/outbound" -}}
{{- $own := dict "name" "SSL_CERT_DIR" -}}
{{- range $env }}{{ if eq .name "SSL_CERT_DIR" }}{{ $own = . }}{{ end }}{{ end -}}
{{- if not $own.value }}{{ $env = append $env $own }}{{ end -}}
{{- $_ := set $own "value" (list $own.value $folder | compact | join ":") -}}
{{- $_ := set $container "volumeMounts" (append $container.volumeMounts (dict "name" "outbound" "mountPath" $folder "readOnly" true)) -}}
{{- $_ := set $template.spec "volumes" (append $template.spec.volumes (dict "name" "outbound" "configMap" (dict "name" "steading-outbound"))) -}}
{{- /* A process reads certificates only once, so this checksum restarts the pods when the bundle changes. */ -}}
{{- $_ := set $template.metadata.annotations "steading.dev/ca-bundle" (sha256sum .) -}}
{{- end -}}
{{- $_ := set $container "env" $env -}}
{{ toYaml $object }}
{{- end -}}
