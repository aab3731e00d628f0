# Cases for promtool. Each series is well for ten minutes and then goes wrong. Its alert is silent at first, and fires within three hours.
rule_files: [rules.yaml]
tests:
- interval: 1m
  input_series: [{series: 'steading_environments{phase="DeletionBlocked"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingDeletionBlocked",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_environments{phase="Failed"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingEnvironmentFailed",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_lost_volumes{tenant="acme",state="Deleting"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingVolumeLost",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_target_breakers_open{target="platform"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingTargetUnreachable",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_edge_remainders', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingEdgeRemainders",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_ledger_conflicts_total', values: 0x10 1+1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingLedgerConflicts",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_registry_operations_total{operation="resolve",outcome="5xx"}', values: 0x10 1+1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingRegistryErrors",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_runners_poll_age_seconds{tenant="acme",pool="ci"}', values: 0+60x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingQueueNotWatched",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_runners_verdicts_total{tenant="acme",pool="ci",reason="StartupTimeout"}', values: 0x10 1+1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingRunnersFail",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_runners_oldest_wait_seconds{tenant="acme",pool="ci"}', values: 0+60x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingJobsWait",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_backup_failing_environments{tenant="acme"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingBackupsFail",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_backup_last_success_timestamp_seconds{tenant="acme"}', values: -690000x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingBackupsOld",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_backup_shrunk_environments{tenant="acme"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingBackupsShrank",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_backup_rehearsal_failed{tenant="acme"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingRehearsalFailed",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_backup_kit_due_timestamp_seconds', values: 0x100 3600x100}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 90m}
  - {expr: 'count(ALERTS{alertname="SteadingRecoveryKitLate",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_components{tenant="acme",state="RolledBack"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingComponentFailed",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_updates{tenant="acme",state="Failed"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingUpdateFailed",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_external_secrets{tenant="acme",state="failing"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingExternalSecretFails",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_credential_age_seconds{tenant="acme"}', values: 28943000+60x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingCredentialOld",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'workqueue_depth{job="steading-system/steading-provider-runtime",name="release"}', values: 0x10 1+1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingProviderBehind",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_backup_exports_total{tenant="acme",outcome="failed"}', values: 0x4 1x20 2x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingExportsFail",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series:
  - {series: 'steading_backup_pause_seconds_bucket{tenant="acme",le="300"}', values: 0x4 1x220}
  - {series: 'steading_backup_pause_seconds_bucket{tenant="acme",le="600"}', values: 0x4 1x20 2x200}
  - {series: 'steading_backup_pause_seconds_bucket{tenant="acme",le="+Inf"}', values: 0x4 1x20 2x200}
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingExportsPauseLong",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series:
  - {series: 'steading_gated_environments{tenant="acme",reason="GateDown"}', values: 0x10 1x200}
  - {series: 'steading_gated_environments{tenant="acme",reason="Gated"}', values: 1x10 0x200}
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingGateDown",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_gate_failed_writes_total', values: 0x10 1+1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingGateCannotWrite",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_gate_overflows_total', values: 0x10 1+1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingGateOverflows",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series:
  - {series: 'up{job="steading-system/steading-login",pod="a"}', values: 0x210}
  - {series: 'up{job="steading-system/steading-login",pod="b"}', values: 1x10 0x200}
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingLoginDown",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series:
  - {series: 'steading_login_sign_ins_total{outcome="failed"}', values: 0+1x210}
  - {series: 'steading_login_sign_ins_total{outcome="ok"}', values: 0+1x10 10x200}
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingSignInsFail",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_problems{tenant="acme",problem="EnvironmentFailed"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingSharedEnvironmentFailed",alertstate="firing",tenant="acme"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_problems{tenant="acme",problem="EnvironmentExpiring"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingEnvironmentExpiring",alertstate="firing",tenant="acme"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_problems{tenant="acme",problem="RestoreInterrupted"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingRestoreInterrupted",alertstate="firing",tenant="acme"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_problems{tenant="acme",problem="VolumeFailing"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingVolumeFailing",alertstate="firing",tenant="acme"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_problems{tenant="acme",problem="FinalBackupFailed"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingBackupsBlocked",alertstate="firing",tenant="acme"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_problems{tenant="acme",problem="DeletionBlocked"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingClaimDeletionBlocked",alertstate="firing",tenant="acme"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series:
  - {series: 'steading_problems{tenant="acme",problem="DeletionBlocked"}', values: 0x10 1x200}
  - {series: 'steading_environments{phase="DeletionBlocked"}', values: 0x10 1x200}
  promql_expr_test:
  - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_problems{tenant="acme",problem="ContextUnreachable"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingContextUnreachable",alertstate="firing",tenant="acme"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_problems{tenant="acme",problem="PoolBlocked"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingPoolBlocked",alertstate="firing",tenant="acme"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series: [{series: 'steading_problems{tenant="acme",problem="InvitationExpiring"}', values: 0x10 1x200}]
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count(ALERTS{alertname="SteadingCredentialExpiring",alertstate="firing",tenant="acme"})', eval_time: 3h, exp_samples: [{value: 1}]}
- interval: 1m
  input_series:
  - {series: 'steading_backup_store_capacity_bytes', values: 1000x210}
  - {series: 'steading_backup_store_free_bytes', values: 201x10 200x200}
  - {series: 'steading_backup_store_tenant_bytes{tenant="acme"}', values: 300x210}
  promql_expr_test:
  - {expr: 'ALERTS', eval_time: 10m}
  - {expr: 'count by (tenant) (ALERTS{alertname="SteadingStoreNearlyFull",alertstate="firing"})', eval_time: 3h, exp_samples: [{labels: '{tenant="acme"}', value: 1}]}
- interval: 1m
  input_series:
  - {series: 'steading_backup_store_capacity_bytes', values: 1000x210}
  - {series: 'steading_backup_store_free_bytes', values: 201x10 200x200}
  promql_expr_test:
  - {expr: 'count(ALERTS{alertname="SteadingStoreNearlyFull",alertstate="firing"})', eval_time: 3h, exp_samples: [{value: 1}]}
