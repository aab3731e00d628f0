apiVersion: v2
name: steading
description: What Steading needs on a control plane besides its packages. Accounts, roles, admission and network policies, and how its processes run.
type: application
# The build sets both versions to that of the packages.
version: 0.1.0
appVersion: v0.1.0
kubeVersion: ">=1.32.0-0"
home: https://github.com/steading-dev/steading
sources:
- https://github.com/steading-dev/steading/tree/main/cluster/install
