# The operator's settings for all runner pools. To list all fields, run:
#   kubectl explain clusterproviderconfigs.spec --api-version=forgejo.steading.dev/v1alpha1
apiVersion: forgejo.steading.dev/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: default
spec:
  # The default image for pools that run jobs in pods. It must contain /bin/forgejo-runner and cp. Pin it by digest.
  runnerImage: code.forgejo.org/forgejo/runner:12.13.2
  giteaRunnerImage: docker.io/gitea/runner:3.3.1
  # Needed only for a server in the same cluster that uses plain HTTP. List the IP address of its Service, and nothing that tenants' pools
  # should not reach.
  # allowedServers: [10.96.113.7/32]
