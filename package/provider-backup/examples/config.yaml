# Both Secrets are in steading-system. The first has the entries accessKeyID and secretAccessKey.
# kubectl steading bundles keys writes the second.
apiVersion: backup.steading.dev/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: default
spec:
  destination:
    endpoint: https://s3.example.com
    bucket: backups
    credentialsSecretRef: {name: backup-store}
  keysSecretRef: {name: backup-keys}
