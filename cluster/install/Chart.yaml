apiVersion: v2
name: steading
description: Steading on a control plane with Crossplane. Accounts, roles, admission and network policies, and on request the packages and their settings.
type: application
# The build sets both versions to that of the packages.
version: 0.11.0
appVersion: v0.11.0
kubeVersion: ">=1.32.0-0"
home: https://github.com/steading-dev/steading
sources:
- https://github.com/steading-dev/steading/tree/main/cluster/install
# The build also sets these: the registry in the packages' references to each other, and whether that registry uses flat names.
annotations:
  steading.dev/built-for: ghcr.io/steading-dev
  steading.dev/flat: "false"
