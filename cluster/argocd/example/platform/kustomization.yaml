# The platform, in sync waves. Each wave must be in sync and healthy before the next begins.
#
# To upgrade, change the version in install.yaml and the versions of all packages in one commit. They are released together.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- projects.yaml
- install.yaml
- function.yaml
- provider.yaml
- provider-backup.yaml
- provider-engine.yaml
- provider-forgejo.yaml
- configuration.yaml
- clusterproviderconfig.yaml
- tenants.yaml
components:
- ../policy
