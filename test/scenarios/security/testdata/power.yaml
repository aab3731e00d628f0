# What every ServiceAccount of Steading may do, derived from cluster/install/base and login. After a change there, write it anew with
# go test ./test/scenarios/security -update. The long story security.LeastPrivilege lives a tenant's whole life, and fails for every verb that
# it did not use, unless the verb stands under "rare". That part is written by hand: why that life does not use the verb, and the
# folder whose tests use or need it. test/suites/shared and test/suites/machines fail for every verb that names them and that they did not use.
- account: provider-backup
  group: ""
  in: namespaces of tenants, while they are backed up or restored
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - create
    - get
  - reason: only a restore of a missing key needs it
    tests: providers/backup/transfer
    verbs:
    - patch
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  - reason: only the copies for a last backup need it
    tests: test/scenarios/backups
    verbs:
    - watch
  resource: configmaps
  role: ClusterRole steading:backup-secrets
- account: provider-backup
  group: ""
  in: namespaces of tenants, while they are backed up or restored
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - create
    - get
  - reason: only a restore of a missing key needs it
    tests: providers/backup/transfer
    verbs:
    - patch
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  - reason: only a Tenant with spec.backup.keepObsolete needs it
    tests: providers/backup/lifetime
    verbs:
    - delete
  - reason: only the copies for a last backup need it
    tests: test/scenarios/backups
    verbs:
    - watch
  resource: secrets
  role: ClusterRole steading:backup-secrets
- account: provider-backup
  group: ""
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - create
    - patch
  resource: events
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: apiextensions.k8s.io
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  resource: customresourcedefinitions
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: apiextensions.k8s.io
  in: all namespaces
  names:
  - backupschedules.backup.steading.dev
  - bundlerequests.backup.steading.dev
  - clusterproviderconfigs.backup.steading.dev
  - finalexports.backup.steading.dev
  - origins.backup.steading.dev
  - providerconfigs.backup.steading.dev
  - providerconfigusages.backup.steading.dev
  - tenantexports.backup.steading.dev
  - tenantrestores.backup.steading.dev
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - get
  resource: customresourcedefinitions
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  resource: backupschedules
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - delete
    - list
    - watch
  resource: bundlerequests
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: bundlerequests/status
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - update
    - watch
  resource: clusterproviderconfigs
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: clusterproviderconfigs/status
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  resource: finalexports
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  resource: origins
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  resource: providerconfigs
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  resource: providerconfigusages
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - create
    - delete
    - list
    - watch
  resource: tenantexports
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: tenantexports/status
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  - reason: only a Tenant with spec.backup.keepObsolete needs it
    tests: providers/backup/lifetime
    verbs:
    - delete
  resource: tenantrestores
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: tenantrestores/status
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  resource: clusterproviderconfigs
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: forgejo.steading.dev
  in: all namespaces
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  resource: clusterproviderconfigs
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: rbac.authorization.k8s.io
  in: all namespaces
  names:
  - steading:backup-secrets
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - bind
  resource: clusterroles
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: rbac.authorization.k8s.io
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - create
    - delete
    - get
    - patch
  resource: rolebindings
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  resource: accounts
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  resource: clusterproviderconfigs
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  resource: homes
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  resource: releases
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  resource: tasks
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  resource: contexts
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - get
    - list
    - watch
  resource: environments
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: environments/status
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  resource: runnerpools
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - get
    - list
    - watch
  resource: tenants
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: tenants/status
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - get
  resource: xcontexts
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - get
  resource: xenvironments
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - get
  resource: xrunnerpools
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - get
  resource: xtenants
  role: ClusterRole steading:provider-backup
- account: provider-backup
  group: ""
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - create
    - get
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  - reason: only the copies for a last backup need it
    tests: test/scenarios/backups
    verbs:
    - delete
  resource: secrets
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: backupschedules
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: the admission plugin for owner references asks for it where it is on
    tests: cluster/install
    verbs:
    - update
  resource: backupschedules/finalizers
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: backupschedules/status
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: finalexports
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: the admission plugin for owner references asks for it where it is on
    tests: cluster/install
    verbs:
    - update
  resource: finalexports/finalizers
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: finalexports/status
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: origins
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: the admission plugin for owner references asks for it where it is on
    tests: cluster/install
    verbs:
    - update
  resource: origins/finalizers
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: origins/status
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: providerconfigs
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: providerconfigs/status
  role: Role steading-system/provider-backup
- account: provider-backup
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - create
    - delete
    - update
  resource: providerconfigusages
  role: Role steading-system/provider-backup
- account: provider-backup
  group: coordination.k8s.io
  in: namespace steading-system
  rare:
  - reason: only a provider that elects a leader needs it
    tests: test/suites/shared
    verbs:
    - create
    - get
    - update
  resource: leases
  role: Role steading-system/provider-backup
- account: provider-backup
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - create
    - delete
    - get
    - patch
  resource: tasks
  role: Role steading-system/provider-backup
- account: provider-backup
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  resource: usagedays
  role: Role steading-system/provider-backup
- account: provider-backup
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only recovery kits need it
    tests: test/scenarios/backups
    verbs:
    - list
  resource: usageevents
  role: Role steading-system/provider-backup
- account: provider-engine
  group: ""
  in: namespaces of tenants, while they have machines
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - get
  resource: configmaps
  role: ClusterRole steading:machine-reader
- account: provider-engine
  group: ""
  in: namespaces of tenants, while they have machines
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - get
    - list
    - watch
  resource: secrets
  role: ClusterRole steading:machine-reader
- account: provider-engine
  group: external-secrets.io
  in: namespaces of tenants, while they have machines
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - delete
    - get
    - list
    - patch
    - watch
  - reason: the API server asks for it within a server-side apply
    tests: test/suites/machines
    verbs:
    - create
  resource: externalsecrets
  role: ClusterRole steading:machine-reader
- account: provider-engine
  group: ""
  in: all namespaces
  names:
  - extension-apiserver-authentication
  rare:
  - reason: only the relay needs it
    tests: providers/internal/relay
    verbs:
    - get
  resource: configmaps
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: ""
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - create
  - reason: only an event that repeats is patched
    tests: cluster/install
    verbs:
    - patch
  resource: events
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: apiextensions.k8s.io
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - list
    - watch
  resource: customresourcedefinitions
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: apiextensions.k8s.io
  in: all namespaces
  names:
  - clusterproviderconfigs.engine.steading.dev
  - enginegroups.engine.steading.dev
  - enginenodes.engine.steading.dev
  - executions.engine.steading.dev
  - imagebuilds.engine.steading.dev
  - providerconfigs.engine.steading.dev
  - providerconfigusages.engine.steading.dev
  - rawoperations.engine.steading.dev
  - workloads.engine.steading.dev
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - get
  resource: customresourcedefinitions
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: apiregistration.k8s.io
  in: all namespaces
  names:
  - v1alpha1.relay.engine.steading.dev
  rare:
  - reason: only the relay needs it
    tests: providers/internal/relay
    verbs:
    - create
    - delete
    - patch
  resource: apiservices
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: authorization.k8s.io
  in: all namespaces
  rare:
  - reason: only the relay needs it
    tests: providers/internal/relay
    verbs:
    - create
  resource: subjectaccessreviews
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - list
    - update
    - watch
  resource: clusterproviderconfigs
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: clusterproviderconfigs/status
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - list
    - watch
  resource: enginegroups
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - list
    - watch
  resource: enginenodes
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - list
    - watch
  resource: executions
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - list
    - watch
  resource: imagebuilds
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - list
    - watch
  resource: providerconfigs
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - create
    - list
    - update
    - watch
  - reason: only a restore leaves a usage without an owner
    tests: cluster/install
    verbs:
    - delete
  resource: providerconfigusages
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - list
    - watch
  resource: rawoperations
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - list
    - update
    - watch
  resource: workloads
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only OwnerReferencesPermissionEnforcement asks for it
    tests: cluster/install
    verbs:
    - update
  resource: workloads/finalizers
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: workloads/status
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: rbac.authorization.k8s.io
  in: all namespaces
  names:
  - steading:machine-reader
  rare:
  - reason: the API server asks for it within a server-side apply
    tests: test/suites/machines
    verbs:
    - bind
  resource: clusterroles
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: rbac.authorization.k8s.io
  in: all namespaces
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - delete
    - get
    - patch
  - reason: the API server asks for it within a server-side apply
    tests: test/suites/machines
    verbs:
    - create
  resource: rolebindings
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only the relay needs it
    tests: providers/internal/relay
    verbs:
    - list
    - watch
  resource: accessrequests
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only the relay needs it
    tests: providers/internal/relay
    verbs:
    - get
  resource: accounts
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - get
    - list
    - watch
  resource: contexts
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - update
  resource: contexts/status
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - get
    - list
    - watch
  resource: environments
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - update
  resource: environments/status
  role: ClusterRole steading:provider-engine
- account: provider-engine
  group: ""
  in: namespaces for runners, while pools with spec.engine name them
  rare:
  - reason: runners on machines need a docker host
    tests: test/suites/machines
    verbs:
    - get
  resource: secrets
  role: ClusterRole steading:runner-credential-reader
- account: provider-engine
  group: ""
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - get
  resource: configmaps
  role: Role steading-system/provider-engine
- account: provider-engine
  group: ""
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - get
    - list
    - watch
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - create
    - update
  - reason: the garbage collector usually deletes a kept credential first
    tests: cluster/install
    verbs:
    - delete
  resource: secrets
  role: Role steading-system/provider-engine
- account: provider-engine
  group: coordination.k8s.io
  in: namespace steading-system
  rare:
  - reason: only a provider that elects a leader needs it
    tests: test/suites/shared
    verbs:
    - create
    - get
    - update
  resource: leases
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: enginegroups
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only OwnerReferencesPermissionEnforcement asks for it
    tests: cluster/install
    verbs:
    - update
  resource: enginegroups/finalizers
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: enginegroups/status
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: enginenodes
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only OwnerReferencesPermissionEnforcement asks for it
    tests: cluster/install
    verbs:
    - update
  resource: enginenodes/finalizers
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: enginenodes/status
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: executions
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only OwnerReferencesPermissionEnforcement asks for it
    tests: cluster/install
    verbs:
    - update
  resource: executions/finalizers
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - patch
    - update
  resource: executions/status
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: imagebuilds
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only OwnerReferencesPermissionEnforcement asks for it
    tests: cluster/install
    verbs:
    - update
  resource: imagebuilds/finalizers
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: imagebuilds/status
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: providerconfigs
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: providerconfigs/status
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: rawoperations
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only OwnerReferencesPermissionEnforcement asks for it
    tests: cluster/install
    verbs:
    - update
  resource: rawoperations/finalizers
  role: Role steading-system/provider-engine
- account: provider-engine
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only engine nodes need it
    tests: test/suites/machines
    verbs:
    - update
  resource: rawoperations/status
  role: Role steading-system/provider-engine
- account: provider-engine
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: samples are taken every 15 minutes, and only where there are figures
    tests: providers/internal/usagesample
    verbs:
    - create
  resource: usagesamples
  role: Role steading-system/provider-engine
- account: provider-forgejo
  group: ""
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - create
  - reason: only an event that repeats is patched
    tests: cluster/install
    verbs:
    - patch
  resource: events
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: ""
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - list
    - watch
  - reason: a job namespace goes before its runners
    tests: providers/forgejo/instance
    verbs:
    - get
  resource: namespaces
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: ""
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - list
  resource: nodes
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: ""
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - list
    - watch
  resource: pods
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: apiextensions.k8s.io
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - list
    - watch
  resource: customresourcedefinitions
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: apiextensions.k8s.io
  in: all namespaces
  names:
  - clusterproviderconfigs.forgejo.steading.dev
  - providerconfigs.forgejo.steading.dev
  - providerconfigusages.forgejo.steading.dev
  - runnerinstances.forgejo.steading.dev
  - runners.forgejo.steading.dev
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - get
  resource: customresourcedefinitions
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: batch
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - list
    - watch
  resource: jobs
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: runners on machines need a docker host
    tests: test/suites/machines
    verbs:
    - list
    - watch
  resource: workloads
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - list
    - update
    - watch
  resource: clusterproviderconfigs
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - update
  resource: clusterproviderconfigs/status
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - list
    - watch
  resource: providerconfigs
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - list
    - watch
  resource: providerconfigusages
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - list
    - watch
  - reason: the cache does not show yet what was made
    tests: providers/forgejo/pool
    verbs:
    - get
  resource: runnerinstances
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - list
    - watch
  - reason: the pool was changed since it was read
    tests: providers/forgejo/pool
    verbs:
    - get
  resource: runners
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: kubevirt.io
  in: all namespaces
  rare:
  - reason: only runners in virtual machines need it
    tests: test/suites/shared
    verbs:
    - list
    - watch
  resource: virtualmachineinstances
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: kubevirt.io
  in: all namespaces
  rare:
  - reason: only runners in virtual machines need it
    tests: test/suites/shared
    verbs:
    - list
    - watch
  resource: virtualmachines
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: rbac.authorization.k8s.io
  in: all namespaces
  names:
  - steading:runner-credential-reader
  - steading:runner-spawner
  - steading:runner-token-reader
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - bind
  resource: clusterroles
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: rbac.authorization.k8s.io
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - create
    - delete
    - get
    - patch
  resource: rolebindings
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: runtime.steading.dev
  in: all namespaces
  names:
  - default
  rare:
  - reason: only a job namespace with a class needs it
    tests: test/suites/node
    verbs:
    - get
  resource: clusterproviderconfigs
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - get
    - list
    - watch
  resource: runnerpools
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - update
  resource: runnerpools/status
  role: ClusterRole steading:provider-forgejo
- account: provider-forgejo
  group: ""
  in: namespaces for runners, while pools name them
  rare:
  - reason: no quota refuses a pod there
    tests: test/scenarios/runners
    verbs:
    - list
  resource: events
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: ""
  in: namespaces for runners, while pools name them
  rare:
  - reason: only pools with a cache need it
    tests: providers/forgejo/cache
    verbs:
    - create
    - delete
    - get
  resource: persistentvolumeclaims
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: ""
  in: namespaces for runners, while pools name them
  rare:
  - reason: only a spare that is seen with a job needs it
    tests: providers/forgejo/instance
    verbs:
    - patch
  resource: pods
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: ""
  in: namespaces for runners, while pools name them
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - create
    - delete
    - get
  - reason: nobody changes a guard rail there
    tests: providers/forgejo/namespace
    verbs:
    - patch
  resource: resourcequotas
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: ""
  in: namespaces for runners, while pools name them
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - create
    - delete
    - get
    - list
  - reason: only pools with an allowlist of hosts need it
    tests: test/suites/node
    verbs:
    - patch
  resource: secrets
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: ""
  in: namespaces for runners, while pools name them
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - create
    - delete
    - get
  - reason: nobody changes a guard rail there
    tests: providers/forgejo/namespace
    verbs:
    - patch
  resource: serviceaccounts
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: ""
  in: namespaces for runners, while pools name them
  rare:
  - reason: only pools with a cache need it
    tests: providers/forgejo/cache
    verbs:
    - create
    - delete
    - get
  - reason: only pools with an allowlist of hosts need it
    tests: test/suites/node
    verbs:
    - list
    - patch
  resource: services
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: apps
  in: namespaces for runners, while pools name them
  rare:
  - reason: only pools with a cache need it
    tests: providers/forgejo/cache
    verbs:
    - create
    - delete
    - get
  - reason: only pools with an allowlist of hosts need it
    tests: test/suites/node
    verbs:
    - patch
  resource: deployments
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: batch
  in: namespaces for runners, while pools name them
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - create
    - delete
    - get
  - reason: a runner that ends by itself is not stopped
    tests: test/scenarios/runners
    verbs:
    - patch
  resource: jobs
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: engine.steading.dev
  in: namespaces for runners, while pools name them
  rare:
  - reason: runners on machines need a docker host
    tests: test/suites/machines
    verbs:
    - create
    - delete
    - get
    - patch
  resource: workloads
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: kubevirt.io
  in: namespaces for runners, while pools name them
  rare:
  - reason: only runners in virtual machines need it
    tests: test/suites/shared
    verbs:
    - get
  resource: virtualmachineinstances
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: kubevirt.io
  in: namespaces for runners, while pools name them
  rare:
  - reason: only runners in virtual machines need it
    tests: test/scenarios/runners
    verbs:
    - create
    - delete
    - get
    - patch
  resource: virtualmachines
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: networking.k8s.io
  in: namespaces for runners, while pools name them
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - create
    - delete
    - get
  - reason: nobody changes a guard rail there
    tests: providers/forgejo/namespace
    verbs:
    - patch
  resource: networkpolicies
  role: ClusterRole steading:runner-spawner
- account: provider-forgejo
  group: ""
  in: namespaces of tenants, while they have runner pools
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - get
    - list
    - watch
  resource: secrets
  role: ClusterRole steading:runner-token-reader
- account: provider-forgejo
  group: coordination.k8s.io
  in: namespace steading-system
  rare:
  - reason: only a provider that elects a leader needs it
    tests: test/suites/shared
    verbs:
    - create
    - get
    - update
  resource: leases
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: runners on machines need a docker host
    tests: test/suites/machines
    verbs:
    - get
  resource: enginegroups
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: namespace steading-system
  rare:
  - reason: there is no ProviderConfig, and no usage of one that changes
    tests: cluster/install
    verbs:
    - update
  resource: providerconfigs
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: namespace steading-system
  rare:
  - reason: there is no ProviderConfig, and no usage of one that changes
    tests: cluster/install
    verbs:
    - update
  resource: providerconfigs/status
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: namespace steading-system
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - create
  - reason: there is no ProviderConfig, and no usage of one that changes
    tests: cluster/install
    verbs:
    - delete
    - update
  resource: providerconfigusages
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: namespace steading-system
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - create
    - delete
    - patch
    - update
  resource: runnerinstances
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: namespace steading-system
  rare:
  - reason: The admission plugin OwnerReferencesPermissionEnforcement asks for it
      where it is on, within requests for what is owned.
    tests: cluster/install
    verbs:
    - update
  resource: runnerinstances/finalizers
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: namespace steading-system
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - update
  resource: runnerinstances/status
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: namespace steading-system
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - patch
  resource: runners
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: namespace steading-system
  rare:
  - reason: The admission plugin OwnerReferencesPermissionEnforcement asks for it
      where it is on, within requests for what is owned.
    tests: cluster/install
    verbs:
    - update
  resource: runners/finalizers
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: forgejo.steading.dev
  in: namespace steading-system
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - update
  resource: runners/status
  role: Role steading-system/provider-forgejo
- account: provider-forgejo
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - create
  resource: usagesamples
  role: Role steading-system/provider-forgejo
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: configmaps
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: endpoints
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: limitranges
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: persistentvolumeclaims
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: pods
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: podtemplates
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: replicationcontrollers
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: resourcequotas
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: serviceaccounts
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: services
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: apps
  in: all namespaces
  resource: '*'
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: autoscaling
  in: all namespaces
  resource: '*'
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: batch
  in: all namespaces
  resource: '*'
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: coordination.k8s.io
  in: all namespaces
  resource: leases
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: discovery.k8s.io
  in: all namespaces
  resource: '*'
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: networking.k8s.io
  in: all namespaces
  resource: '*'
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: policy
  in: all namespaces
  resource: '*'
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: rbac.authorization.k8s.io
  in: all namespaces
  resource: '*'
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: steading.dev
  in: all namespaces
  resource: contexts
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: steading.dev
  in: all namespaces
  resource: environments
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: steading.dev
  in: all namespaces
  resource: runnerpools
  role: ClusterRole steading:blockers
  verbs:
  - list
- account: provider-runtime
  group: ""
  in: namespaces of tenants, while components have values there
  rare:
  - reason: What is watched is listed first where the API server does not send it
      by the watch.
    tests: providers/internal/tenantrefs
    verbs:
    - list
  resource: configmaps
  role: ClusterRole steading:component-values-reader
  verbs:
  - get
  - watch
- account: provider-runtime
  group: ""
  in: namespaces of tenants, while components have values there
  resource: secrets
  role: ClusterRole steading:component-values-reader
  verbs:
  - get
  - list
  - watch
- account: provider-runtime
  group: ""
  in: namespaces of tenants, while they have contexts
  resource: secrets
  role: ClusterRole steading:context-credential-reader
  verbs:
  - get
  - list
  - watch
- account: provider-runtime
  group: external-secrets.io
  in: namespaces of tenants, while they have contexts
  rare:
  - reason: The API server asks for it within a server-side apply that makes something,
      and logs that as patch.
    tests: test/scenarios/security
    verbs:
    - create
  resource: externalsecrets
  role: ClusterRole steading:context-credential-reader
  verbs:
  - delete
  - get
  - list
  - patch
  - watch
- account: provider-runtime
  group: ""
  in: all namespaces
  names:
  - extension-apiserver-authentication
  rare:
  - reason: only the relay needs it
    tests: providers/internal/relay
    verbs:
    - get
  resource: configmaps
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: ""
  in: all namespaces
  rare:
  - reason: only an event that repeats is patched
    tests: cluster/install
    verbs:
    - patch
  resource: events
  role: ClusterRole steading:provider-runtime
  verbs:
  - create
- account: provider-runtime
  group: ""
  in: all namespaces
  rare:
  - reason: The API server asks for it within a server-side apply that makes something,
      and logs that as patch.
    tests: cluster/install
    verbs:
    - create
  resource: limitranges
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - patch
  - watch
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: namespaces
  role: ClusterRole steading:provider-runtime
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- account: provider-runtime
  group: ""
  in: all namespaces
  rare:
  - reason: only components, classes and a tenant with a registry need it
    tests: test/scenarios/acceptance
    verbs:
    - list
  resource: nodes
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: ""
  in: all namespaces
  resource: persistentvolumeclaims
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: ""
  in: all namespaces
  rare:
  - reason: only a stack that does not fit on its node needs it
    tests: test/scenarios/acceptance
    verbs:
    - get
  resource: persistentvolumes
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: ""
  in: all namespaces
  rare:
  - reason: only a stop with a timeout needs it
    tests: test/suites/node
    verbs:
    - delete
  resource: pods
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: ""
  in: all namespaces
  rare:
  - reason: The API server asks for it within a server-side apply that makes something,
      and logs that as patch.
    tests: cluster/install
    verbs:
    - create
  - reason: Only when the API server does not count a quota.
    tests: providers/runtime/home
    verbs:
    - delete
  resource: resourcequotas
  role: ClusterRole steading:provider-runtime
  verbs:
  - get
  - list
  - patch
  - watch
- account: provider-runtime
  group: ""
  in: all namespaces
  names:
  - steading-generated-secrets
  - steading-pull
  rare:
  - reason: The API server asks for it within a server-side apply that makes something,
      and logs that as patch.
    tests: cluster/install
    verbs:
    - create
  resource: secrets
  role: ClusterRole steading:provider-runtime
  verbs:
  - delete
  - get
  - patch
- account: provider-runtime
  group: ""
  in: all namespaces
  rare:
  - reason: The API server asks for it within a server-side apply that makes something,
      and logs that as patch.
    tests: cluster/install
    verbs:
    - create
  resource: serviceaccounts
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - patch
  - watch
- account: provider-runtime
  group: ""
  in: all namespaces
  names:
  - steading-visitor
  rare:
  - reason: only the removal of a person needs it
    tests: test/suites/node
    verbs:
    - delete
  resource: serviceaccounts
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: ""
  in: all namespaces
  names:
  - steading-deployer
  resource: serviceaccounts/token
  role: ClusterRole steading:provider-runtime
  verbs:
  - create
- account: provider-runtime
  group: ""
  in: all namespaces
  names:
  - steading-visitor
  rare:
  - reason: only a request for a token needs it
    tests: test/suites/shared
    verbs:
    - create
  resource: serviceaccounts/token
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: apiextensions.k8s.io
  in: all namespaces
  names:
  - accessrequests.runtime.steading.dev
  - accounts.runtime.steading.dev
  - boundaries.runtime.steading.dev
  - clusterproviderconfigs.runtime.steading.dev
  - clusters.runtime.steading.dev
  - edgeremainders.runtime.steading.dev
  - edges.runtime.steading.dev
  - homes.runtime.steading.dev
  - ledgers.runtime.steading.dev
  - placements.runtime.steading.dev
  - providerconfigs.runtime.steading.dev
  - providerconfigusages.runtime.steading.dev
  - releases.runtime.steading.dev
  - signins.runtime.steading.dev
  - tasks.runtime.steading.dev
  - updaters.runtime.steading.dev
  - usagedays.runtime.steading.dev
  - usageevents.runtime.steading.dev
  - usagesamples.runtime.steading.dev
  resource: customresourcedefinitions
  role: ClusterRole steading:provider-runtime
  verbs:
  - get
- account: provider-runtime
  group: apiregistration.k8s.io
  in: all namespaces
  names:
  - v1alpha1.relay.runtime.steading.dev
  rare:
  - reason: only the relay needs it
    tests: providers/internal/relay
    verbs:
    - create
    - delete
    - patch
  resource: apiservices
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: apps
  in: all namespaces
  resource: deployments
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: apps
  in: all namespaces
  rare:
  - reason: only a stop with a timeout needs it
    tests: test/suites/node
    verbs:
    - delete
  resource: replicasets
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: apps
  in: all namespaces
  resource: statefulsets
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: authorization.k8s.io
  in: all namespaces
  rare:
  - reason: only the relay needs it
    tests: providers/internal/relay
    verbs:
    - create
  resource: subjectaccessreviews
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: backup.steading.dev
  in: all namespaces
  resource: clusterproviderconfigs
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: backup.steading.dev
  in: all namespaces
  names:
  - default
  rare:
  - reason: only environments with an update policy need it
    tests: test/scenarios/acceptance
    verbs:
    - get
  resource: clusterproviderconfigs
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: an update exports first, and restores if it fails
    tests: test/suites/node
    verbs:
    - create
    - get
  resource: tenantexports
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
- account: provider-runtime
  group: backup.steading.dev
  in: all namespaces
  rare:
  - reason: an update exports first, and restores if it fails
    tests: test/suites/node
    verbs:
    - create
    - get
  resource: tenantrestores
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - list
    - watch
  resource: enginenodes
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: engine.steading.dev
  in: all namespaces
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - list
    - watch
  resource: workloads
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: management.cattle.io
  in: all namespaces
  rare:
  - reason: only Rancher's webhook asks for it
    tests: cluster/install
    verbs:
    - updatepsa
  resource: projects
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: networking.k8s.io
  in: all namespaces
  rare:
  - reason: The API server asks for it within a server-side apply that makes something,
      and logs that as patch.
    tests: cluster/install
    verbs:
    - create
  resource: networkpolicies
  role: ClusterRole steading:provider-runtime
  verbs:
  - get
  - list
  - patch
  - watch
- account: provider-runtime
  group: node.k8s.io
  in: all namespaces
  rare:
  - reason: only an environment with a class needs it
    tests: test/scenarios/acceptance
    verbs:
    - get
  resource: runtimeclasses
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: rbac.authorization.k8s.io
  in: all namespaces
  names:
  - steading:component-values-reader
  - steading:context-credential-reader
  - steading:environment-deployer
  - steading:environment-owner
  - steading:tenant-member
  - steading:tenant-owner
  - steading:tenant-viewer
  resource: clusterroles
  role: ClusterRole steading:provider-runtime
  verbs:
  - bind
- account: provider-runtime
  group: rbac.authorization.k8s.io
  in: all namespaces
  names:
  - system:openshift:scc:nonroot-v2
  - system:openshift:scc:steading-environment
  rare:
  - reason: only OpenShift has the role
    tests: providers/runtime/boundary
    verbs:
    - bind
  resource: clusterroles
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: rbac.authorization.k8s.io
  in: all namespaces
  rare:
  - reason: The API server asks for it within a server-side apply that makes something,
      and logs that as patch.
    tests: cluster/install
    verbs:
    - create
  resource: rolebindings
  role: ClusterRole steading:provider-runtime
  verbs:
  - delete
  - get
  - list
  - patch
  - watch
- account: provider-runtime
  group: rbac.authorization.k8s.io
  in: all namespaces
  resource: roles
  role: ClusterRole steading:provider-runtime
  verbs:
  - get
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: a request is deleted after five minutes
    tests: providers/runtime/access
    verbs:
    - delete
  resource: accessrequests
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only a request for a token needs it
    tests: test/suites/shared
    verbs:
    - update
  resource: accessrequests/status
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - get
  resource: accounts
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: A Release that cannot be uninstalled looks whether its namespace is going
      to be deleted, which takes the rest.
    tests: providers/runtime/release
    verbs:
    - get
  resource: boundaries
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: clusterproviderconfigs
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - update
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: clusterproviderconfigs/status
  role: ClusterRole steading:provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: clusters
  role: ClusterRole steading:provider-runtime
  verbs:
  - get
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: edges
  role: ClusterRole steading:provider-runtime
  verbs:
  - get
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: homes
  role: ClusterRole steading:provider-runtime
  verbs:
  - get
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: ledgers
  role: ClusterRole steading:provider-runtime
  verbs:
  - get
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: placements
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: providerconfigs
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: providerconfigusages
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: releases
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: signins
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - list
    - watch
  resource: tasks
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only environments with an update policy need it
    tests: test/scenarios/acceptance
    verbs:
    - list
    - watch
  resource: updaters
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: usagedays
  role: ClusterRole steading:provider-runtime
  verbs:
  - create
  - list
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: usageevents
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: usagesamples
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: steading.dev
  in: all namespaces
  resource: contexts
  role: ClusterRole steading:provider-runtime
  verbs:
  - delete
  - get
  - list
  - watch
- account: provider-runtime
  group: steading.dev
  in: all namespaces
  resource: contexts/status
  role: ClusterRole steading:provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: steading.dev
  in: all namespaces
  resource: environments
  role: ClusterRole steading:provider-runtime
  verbs:
  - delete
  - get
  - list
  - watch
- account: provider-runtime
  group: steading.dev
  in: all namespaces
  resource: environments/status
  role: ClusterRole steading:provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: steading.dev
  in: all namespaces
  rare:
  - reason: only runner pools need it
    tests: test/suites/shared
    verbs:
    - delete
  resource: runnerpools
  role: ClusterRole steading:provider-runtime
  verbs:
  - list
  - watch
- account: provider-runtime
  group: steading.dev
  in: all namespaces
  resource: tenants
  role: ClusterRole steading:provider-runtime
  verbs:
  - get
  - list
  - watch
- account: provider-runtime
  group: steading.dev
  in: all namespaces
  rare:
  - reason: Owners read the status of their Tenant by a Role that the provider makes,
      and it can hand on only what it has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: tenants/status
  role: ClusterRole steading:provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: storage.k8s.io
  in: all namespaces
  rare:
  - reason: only an environment with a class needs it
    tests: test/scenarios/acceptance
    verbs:
    - get
  resource: storageclasses
  role: ClusterRole steading:provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - create
  resource: accounts
  role: ClusterRole steading:provider-runtime-accounts
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - update
  resource: accounts/status
  role: ClusterRole steading:provider-runtime-accounts
- account: provider-runtime
  group: apiextensions.k8s.io
  in: all namespaces
  resource: customresourcedefinitions
  role: ClusterRole steading:provider-runtime-edges
  verbs:
  - list
  - watch
- account: provider-runtime
  group: gateway.networking.k8s.io
  in: all namespaces
  rare:
  - reason: a Gateway is read only once the environment's certificate is issued
    tests: providers/runtime/edge
    verbs:
    - get
  resource: gateways
  role: ClusterRole steading:provider-runtime-edges
- account: provider-runtime
  group: gateway.networking.k8s.io
  in: all namespaces
  resource: httproutes
  role: ClusterRole steading:provider-runtime-edges
  verbs:
  - list
  - watch
- account: provider-runtime
  group: networking.k8s.io
  in: all namespaces
  resource: ingresses
  role: ClusterRole steading:provider-runtime-edges
  verbs:
  - list
  - watch
- account: provider-runtime
  group: runtime.steading.dev
  in: all namespaces
  resource: edgeremainders
  role: ClusterRole steading:provider-runtime-edges
  verbs:
  - get
  - list
  - watch
- account: provider-runtime
  group: ""
  in: namespace steading-edge
  resource: secrets
  role: Role steading-edge/provider-runtime-edges
  verbs:
  - delete
  - get
  - list
  - watch
- account: provider-runtime
  group: acme.cert-manager.io
  in: namespace steading-edge
  rare:
  - reason: only the real cert-manager leaves the challenge of a deleted Certificate
    tests: providers/runtime/edge
    verbs:
    - delete
  resource: challenges
  role: Role steading-edge/provider-runtime-edges
  verbs:
  - list
  - watch
- account: provider-runtime
  group: cert-manager.io
  in: namespace steading-edge
  resource: certificaterequests
  role: Role steading-edge/provider-runtime-edges
  verbs:
  - list
  - watch
- account: provider-runtime
  group: cert-manager.io
  in: namespace steading-edge
  resource: certificates
  role: Role steading-edge/provider-runtime-edges
  verbs:
  - create
  - delete
  - get
  - list
  - update
  - watch
- account: provider-runtime
  group: externaldns.k8s.io
  in: namespace steading-edge
  resource: dnsendpoints
  role: Role steading-edge/provider-runtime-edges
  verbs:
  - create
  - delete
  - get
  - list
  - update
  - watch
- account: provider-runtime
  group: ""
  in: namespace steading-egress
  rare:
  - reason: only an environment with an allowlist of hosts needs an egress proxy
    tests: test/suites/node
    verbs:
    - patch
  resource: pods
  role: Role steading-egress/provider-runtime-egress
- account: provider-runtime
  group: ""
  in: namespace steading-egress
  rare:
  - reason: only an environment with an allowlist of hosts needs an egress proxy
    tests: test/suites/node
    verbs:
    - get
  resource: pods/log
  role: Role steading-egress/provider-runtime-egress
- account: provider-runtime
  group: ""
  in: namespace steading-egress
  rare:
  - reason: only an environment with an allowlist of hosts needs an egress proxy
    tests: test/suites/node
    verbs:
    - create
    - delete
    - get
    - patch
  resource: secrets
  role: Role steading-egress/provider-runtime-egress
- account: provider-runtime
  group: ""
  in: namespace steading-egress
  rare:
  - reason: only an environment with an allowlist of hosts needs an egress proxy
    tests: test/suites/node
    verbs:
    - create
    - delete
    - list
    - patch
  resource: services
  role: Role steading-egress/provider-runtime-egress
- account: provider-runtime
  group: apps
  in: namespace steading-egress
  rare:
  - reason: only an environment with an allowlist of hosts needs an egress proxy
    tests: test/suites/node
    verbs:
    - create
    - delete
    - get
    - patch
  resource: deployments
  role: Role steading-egress/provider-runtime-egress
- account: provider-runtime
  group: networking.k8s.io
  in: namespace steading-egress
  rare:
  - reason: only an environment with an allowlist of hosts needs an egress proxy
    tests: test/suites/node
    verbs:
    - delete
  resource: networkpolicies
  role: Role steading-egress/provider-runtime-egress
- account: provider-runtime
  group: ""
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  resource: configmaps
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: ""
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - create
    - delete
    - get
    - list
    - update
  resource: secrets
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: ""
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - create
    - get
    - update
  resource: serviceaccounts
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: ""
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - create
    - get
    - update
  resource: services
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: apps
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - create
    - get
    - update
  resource: deployments
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: gateway.networking.k8s.io
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - create
    - delete
    - get
    - update
  resource: httproutes
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: networking.k8s.io
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - create
    - delete
    - get
    - update
  resource: ingresses
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: networking.k8s.io
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - update
  resource: networkpolicies
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: policy
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - create
    - get
    - update
  resource: poddisruptionbudgets
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: rbac.authorization.k8s.io
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - create
    - update
  resource: rolebindings
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: rbac.authorization.k8s.io
  in: namespace steading-gate
  rare:
  - reason: only an environment with a login or waking needs the gate
    tests: test/suites/node
    verbs:
    - create
    - update
  resource: roles
  role: Role steading-gate/provider-runtime-gate
- account: provider-runtime
  group: ""
  in: namespace steading-system
  rare:
  - reason: A credential that is kept goes with its Cluster, unless the garbage collector
      was first.
    tests: providers/runtime/cluster
    verbs:
    - delete
  resource: secrets
  role: Role steading-system/provider-runtime
  verbs:
  - create
  - get
  - update
- account: provider-runtime
  group: backup.steading.dev
  in: namespace steading-system
  rare:
  - reason: only a deletion that the garbage collector does not finish needs it
    tests: providers/runtime/placement
    verbs:
    - delete
    - list
  resource: finalexports
  role: Role steading-system/provider-runtime
  verbs:
  - get
- account: provider-runtime
  group: coordination.k8s.io
  in: namespace steading-system
  rare:
  - reason: only a provider that elects a leader needs it
    tests: test/suites/shared
    verbs:
    - create
    - get
    - update
  resource: leases
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only machines need it
    tests: test/suites/machines
    verbs:
    - patch
  resource: enginenodes/status
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: engine.steading.dev
  in: namespace steading-system
  rare:
  - reason: only a deletion that the garbage collector does not finish needs it
    tests: providers/runtime/placement
    verbs:
    - delete
  resource: workloads
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: rbac.authorization.k8s.io
  in: namespace steading-system
  rare:
  - reason: The API server asks for it within a server-side apply that makes something,
      and logs that as patch.
    tests: cluster/install
    verbs:
    - create
  resource: roles
  role: Role steading-system/provider-runtime
  verbs:
  - delete
  - patch
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only a deletion that the garbage collector does not finish needs it
    tests: providers/runtime/placement
    verbs:
    - delete
  resource: boundaries
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: The admission plugin OwnerReferencesPermissionEnforcement asks for it
      where it is on, within requests for what is owned.
    tests: cluster/install
    verbs:
    - update
  resource: boundaries/finalizers
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: boundaries/status
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: clusters
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: The admission plugin OwnerReferencesPermissionEnforcement asks for it
      where it is on, within requests for what is owned.
    tests: cluster/install
    verbs:
    - update
  resource: clusters/finalizers
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: clusters/status
  role: Role steading-system/provider-runtime
  verbs:
  - patch
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only a deletion that the garbage collector does not finish needs it
    tests: providers/runtime/placement
    verbs:
    - delete
  resource: edges
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: The admission plugin OwnerReferencesPermissionEnforcement asks for it
      where it is on, within requests for what is owned.
    tests: cluster/install
    verbs:
    - update
  resource: edges/finalizers
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: edges/status
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: homes
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: The admission plugin OwnerReferencesPermissionEnforcement asks for it
      where it is on, within requests for what is owned.
    tests: cluster/install
    verbs:
    - update
  resource: homes/finalizers
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: homes/status
  role: Role steading-system/provider-runtime
  verbs:
  - patch
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: ledgers
  role: Role steading-system/provider-runtime
  verbs:
  - create
  - delete
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: placements
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: The admission plugin OwnerReferencesPermissionEnforcement asks for it
      where it is on, within requests for what is owned.
    tests: cluster/install
    verbs:
    - update
  resource: placements/finalizers
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: placements/status
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: providerconfigs
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: providerconfigs/status
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: providerconfigusages
  role: Role steading-system/provider-runtime
  verbs:
  - create
  - delete
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only a deletion that the garbage collector does not finish needs it
    tests: providers/runtime/placement
    verbs:
    - delete
  resource: releases
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: The admission plugin OwnerReferencesPermissionEnforcement asks for it
      where it is on, within requests for what is owned.
    tests: cluster/install
    verbs:
    - update
  resource: releases/finalizers
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: releases/status
  role: Role steading-system/provider-runtime
  verbs:
  - update
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: tasks
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: the admission plugin for owner references asks for it where it is on
    tests: cluster/install
    verbs:
    - update
  resource: tasks/finalizers
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only backups need it
    tests: test/scenarios/backups
    verbs:
    - update
  resource: tasks/status
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only environments with an update policy need it
    tests: test/scenarios/acceptance
    verbs:
    - update
  resource: updaters
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: the admission plugin for owner references asks for it where it is on
    tests: cluster/install
    verbs:
    - update
  resource: updaters/finalizers
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only environments with an update policy need it
    tests: test/scenarios/acceptance
    verbs:
    - update
  resource: updaters/status
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: events are pruned only if the operator asks for it
    tests: test/scenarios/kubectl
    verbs:
    - delete
  resource: usageevents
  role: Role steading-system/provider-runtime
  verbs:
  - create
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: samples are taken every 15 minutes, and only where there are figures
    tests: providers/internal/usagesample
    verbs:
    - create
    - delete
  resource: usagesamples
  role: Role steading-system/provider-runtime
- account: provider-runtime
  group: ""
  in: namespace steading-system
  names:
  - steading-registrar
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - impersonate
  resource: serviceaccounts
  role: Role steading-system/provider-runtime-accounts
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - delete
  resource: signins
  role: Role steading-system/provider-runtime-accounts
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - update
  resource: signins/status
  role: Role steading-system/provider-runtime-accounts
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: edgeremainders
  role: Role steading-system/provider-runtime-edges
  verbs:
  - create
  - delete
- account: provider-runtime
  group: runtime.steading.dev
  in: namespace steading-system
  resource: edgeremainders/status
  role: Role steading-system/provider-runtime-edges
  verbs:
  - update
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  resource: configmaps
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: endpoints
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - get
    - list
    - patch
    - update
    - watch
  resource: events
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: limitranges
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - deletecollection
    - list
    - update
    - watch
  resource: persistentvolumeclaims
  role: ClusterRole steading:environment-deployer
  verbs:
  - create
  - delete
  - get
  - patch
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: pods
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - get
  resource: pods/attach
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has. On real nodes the provider also measures
      use with it.
    tests: cluster/install
    verbs:
    - create
    - get
  resource: pods/exec
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: pods/log
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - get
  resource: pods/portforward
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: pods/status
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: replicationcontrollers
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: resourcequotas
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - deletecollection
    - patch
    - watch
  resource: secrets
  role: ClusterRole steading:environment-deployer
  verbs:
  - create
  - delete
  - get
  - list
  - update
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - deletecollection
    - list
    - update
    - watch
  resource: serviceaccounts
  role: ClusterRole steading:environment-deployer
  verbs:
  - create
  - delete
  - get
  - patch
- account: steading-deployer
  group: ""
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - deletecollection
    - list
    - update
    - watch
  resource: services
  role: ClusterRole steading:environment-deployer
  verbs:
  - create
  - delete
  - get
  - patch
- account: steading-deployer
  group: apps
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: daemonsets
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: apps
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - deletecollection
    - list
    - update
    - watch
  resource: deployments
  role: ClusterRole steading:environment-deployer
  verbs:
  - create
  - delete
  - get
  - patch
- account: steading-deployer
  group: apps
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  resource: deployments/scale
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: apps
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: replicasets
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: apps
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  resource: statefulsets
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: apps
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  resource: statefulsets/scale
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: autoscaling
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  resource: horizontalpodautoscalers
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: batch
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  resource: cronjobs
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: batch
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  resource: jobs
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: coordination.k8s.io
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  resource: leases
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: discovery.k8s.io
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
    - watch
  resource: endpointslices
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: events.k8s.io
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - get
    - list
    - patch
    - update
    - watch
  resource: events
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: gateway.networking.k8s.io
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  resource: httproutes
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: metrics.k8s.io
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - get
    - list
  resource: pods
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: networking.k8s.io
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - deletecollection
    - patch
    - watch
  resource: ingresses
  role: ClusterRole steading:environment-deployer
  verbs:
  - create
  - delete
  - get
  - list
  - update
- account: steading-deployer
  group: networking.k8s.io
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - deletecollection
    - list
    - update
    - watch
  resource: networkpolicies
  role: ClusterRole steading:environment-deployer
  verbs:
  - create
  - delete
  - get
  - patch
- account: steading-deployer
  group: policy
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
  resource: poddisruptionbudgets
  role: ClusterRole steading:environment-deployer
- account: steading-deployer
  group: rbac.authorization.k8s.io
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - deletecollection
    - list
    - update
    - watch
  resource: rolebindings
  role: ClusterRole steading:environment-deployer
  verbs:
  - create
  - delete
  - get
  - patch
- account: steading-deployer
  group: rbac.authorization.k8s.io
  in: namespaces of environments
  rare:
  - reason: It is there for what charts bring along, to whose accounts they can hand
      on no more than their deployer has.
    tests: cluster/install
    verbs:
    - deletecollection
    - list
    - update
    - watch
  resource: roles
  role: ClusterRole steading:environment-deployer
  verbs:
  - create
  - delete
  - get
  - patch
- account: steading-login
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - get
    - list
    - watch
  resource: accounts
  role: ClusterRole steading:login
- account: steading-login
  group: runtime.steading.dev
  in: all namespaces
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - update
  resource: accounts/status
  role: ClusterRole steading:login
- account: steading-login
  group: ""
  in: namespace steading-system
  names:
  - steading-session-key
  - steading-ticket-key
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - get
  resource: secrets
  role: Role steading-system/steading-login
- account: steading-login
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - list
    - watch
  resource: edges
  role: Role steading-system/steading-login
- account: steading-login
  group: steading.dev
  in: namespace steading-system
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - list
    - watch
  resource: tenants
  role: Role steading-system/steading-login
- account: steading-login
  group: runtime.steading.dev
  in: namespace steading-system
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - create
    - watch
  resource: signins
  role: Role steading-system/steading-login-sign-ins
- account: steading-registrar
  group: rbac.authorization.k8s.io
  in: all namespaces
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - create
  - reason: only a ServiceAccount that was not used for a day is deleted
    tests: providers/runtime/accounttoken
    verbs:
    - delete
  resource: clusterrolebindings
  role: ClusterRole steading:registrar
- account: steading-registrar
  group: rbac.authorization.k8s.io
  in: all namespaces
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - bind
    - create
    - escalate
  - reason: only a ServiceAccount that was not used for a day is deleted
    tests: providers/runtime/accounttoken
    verbs:
    - delete
  resource: clusterroles
  role: ClusterRole steading:registrar
- account: steading-registrar
  group: ""
  in: namespace steading-accounts
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - create
  - reason: only a ServiceAccount that was not used for a day is deleted
    tests: providers/runtime/accounttoken
    verbs:
    - delete
  resource: serviceaccounts
  role: Role steading-accounts/steading-registrar
- account: steading-registrar
  group: ""
  in: namespace steading-accounts
  rare:
  - reason: only people who sign in at the login need it
    tests: test/scenarios/security
    verbs:
    - create
  resource: serviceaccounts/token
  role: Role steading-accounts/steading-registrar
