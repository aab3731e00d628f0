{{- /* Allows additional API server ports in the providers' egress policy, and in the network policies that a provider creates. */ -}}
{{- define "steading.ports" -}}
{{- $object := fromYaml .document -}}
{{- if eq $object.kind "NetworkPolicy" -}}
{{- $rule := last $object.spec.egress -}}
{{- range .ports }}{{ $_ := set $rule "ports" (append $rule.ports (dict "protocol" "TCP" "port" (int .))) }}{{ end -}}
{{- else if eq $object.kind "DeploymentRuntimeConfig" -}}
{{- $container := first $object.spec.deploymentTemplate.spec.template.spec.containers -}}
{{- $_ := set $container "env" (append $container.env (dict "name" "API_SERVER_PORTS" "value" (join "," .ports))) -}}
{{- end -}}
{{ toYaml $object }}
{{- end -}}
