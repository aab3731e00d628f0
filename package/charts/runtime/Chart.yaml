apiVersion: v2
name: runtime
description: The runtime of a Steading environment, its devops container and what that needs.
type: application
version: 0.11.0
kubeVersion: ">=1.30.0-0"
home: https://github.com/steading-dev/steading
sources:
- https://github.com/steading-dev/steading/tree/main/package/charts/runtime
annotations:
  # The features before single-copy, and trust-stores, are read only by v0.10.0 after a rollback. Remove them in v0.12.0.
  steading.dev/supports: workspace,docker-like,services,workloads,compose-like,lifecycle-hooks,retries,unset-env,ulimits,docker-resolver,single-copy,trust-stores,revision-key,writable-mounts,default-init
  steading.dev/min-version: v0.5.0
