{{- /* Turns the relay off in a provider's DeploymentRuntimeConfig. */ -}}
{{- define "steading.noRelay" -}}
{{- $object := fromYaml . -}}
{{- $container := first $object.spec.deploymentTemplate.spec.template.spec.containers -}}
{{- $_ := set $container "env" (append $container.env (dict "name" "RELAY_ADDRESS" "value" "0")) -}}
{{ toYaml $object }}
{{- end -}}
