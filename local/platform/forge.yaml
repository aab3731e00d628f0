# The objects that make forge applies, after substituting the variables.
apiVersion: steading.dev/v1alpha1
kind: Tenant
metadata: {name: demo, namespace: steading-system}
spec:
  owners: [{kind: Group, name: demo-admins}]
---
apiVersion: v1
kind: Namespace
metadata:
  name: demo-jobs
  labels: {steading.dev/runners-for: demo, pod-security.kubernetes.io/enforce: baseline}
---
apiVersion: v1
kind: Secret
metadata: {name: gitea-pat, namespace: tenant-demo}
stringData: {token: "${TOKEN}"}
---
apiVersion: steading.dev/v1alpha1
kind: RunnerPool
metadata: {name: linux, namespace: tenant-demo}
spec:
  gitea:
    url: ${URL}
    caBundle: ${CA}
    scope: {organization: acme}
    tokenSecretRef: {name: gitea-pat}
  labels: [linux]
  jobNamespace: demo-jobs
  maxRunners: 2
  pollIntervalSeconds: 5
  pod:
    runnerImage: ${IMAGE}
    template:
      spec:
        containers:
        - name: job
          image: ${IMAGE}
          # Previews fetch the plugin from a server with Gitea's certificate.
          env: [{name: CURL_CA_BUNDLE, value: /steading/credentials/ca/ca.crt}]
