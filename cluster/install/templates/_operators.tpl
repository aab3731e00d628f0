{{- /* Adds groups and users to the operator check of a file's admission policies. JSON's lists and strings are valid CEL and YAML. */ -}}
{{- define "steading.operators" -}}
{{- $builtIn := "has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in ['steading:operators', 'system:masters', 'kubeadm:cluster-admins'])" -}}
{{- $all := $builtIn -}}
{{- with .operators.groups }}{{ $all = printf "%s || has(request.userInfo.groups) && request.userInfo.groups.exists(g, g in %s)" $all (toRawJson .) }}{{ end -}}
{{- with .operators.users }}{{ $all = printf "%s || request.userInfo.username in %s" $all (toRawJson .) }}{{ end -}}
{{- $text := replace (toRawJson $builtIn) (toRawJson $all) .text -}}
{{- /* The groups and users are also added to the bindings of the operators' roles. */ -}}
{{- $group := "  kind: Group\n  name: steading:operators\n" -}}
{{- $subjects := $group -}}
{{- range $kind, $names := dict "Group" .operators.groups "User" .operators.users -}}
{{- range $names }}{{ $subjects = printf "%s- %s\n" $subjects (toRawJson (dict "apiGroup" "rbac.authorization.k8s.io" "kind" $kind "name" .)) }}{{ end -}}
{{- end -}}
{{ replace $group $subjects $text }}
{{- end -}}
