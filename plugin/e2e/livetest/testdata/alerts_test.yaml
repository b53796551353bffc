rule_files: [../../../../gitops/monitoring/alerts.yaml]
evaluation_interval: 1m
tests:
- name: a stuck pool, whose reason and exporter change
  interval: 1m
  input_series:
  - series: rollout_pin_pool_health{instance="a",kind="MachineDeployment",pool_namespace="prod",pool="web",health="Stuck",reason="DrainingNode"}
    values: 1x5 stale
  - series: rollout_pin_pool_health{instance="b",kind="MachineDeployment",pool_namespace="prod",pool="web",health="Stuck",reason="Failed"}
    values: _x5 1x8 stale
  - series: rollout_pin_pool_health{instance="a",kind="NodePool",pool_namespace="prod",pool="gpu",health="Progressing"}
    values: 1x30
  - {series: 'rollout_pin_read_success{instance="b"}', values: 1x30}
  alert_rule_test:
  - {eval_time: 9m, alertname: RolloutPinPoolStuck}
  - eval_time: 10m
    alertname: RolloutPinPoolStuck
    exp_alerts: &stuck
    - exp_labels: {severity: critical, kind: MachineDeployment, pool_namespace: prod, pool: web, health: Stuck}
      exp_annotations:
        summary: MachineDeployment prod/web is stuck
        description: "Its machines cannot be created, replaced or removed. For the cause, run: kubectl rollout-pin explain machinedeployment/web -n prod"
  - {eval_time: 16m, alertname: RolloutPinPoolStuck}
  - {eval_time: 20m, alertname: RolloutPinPoolDegraded}
- name: the exporter restarts, and then cannot read for a while
  interval: 1m
  input_series:
  - series: rollout_pin_pool_health{instance="a",kind="MachineDeployment",pool_namespace="prod",pool="web",health="Stuck",reason="DrainingNode"}
    values: 1x11 stale
  - {series: 'rollout_pin_read_success{instance="a"}', values: 1x11 stale}
  - series: rollout_pin_pool_health{instance="b",kind="MachineDeployment",pool_namespace="prod",pool="web",health="Stuck",reason="DrainingNode"}
    values: _x15 1x4 stale
  - {series: 'rollout_pin_read_success{instance="b"}', values: _x13 0 0 1x4 0x20}
  alert_rule_test:
  - {eval_time: 12m, alertname: RolloutPinPoolStuck, exp_alerts: *stuck}
  - {eval_time: 14m, alertname: RolloutPinPoolStuck, exp_alerts: *stuck}
  - {eval_time: 16m, alertname: RolloutPinPoolStuck, exp_alerts: *stuck}
  - {eval_time: 26m, alertname: RolloutPinPoolStuck}
- name: a degraded pool
  interval: 1m
  input_series:
  - series: rollout_pin_pool_health{context="east",kind="NodePool",pool_namespace="clusters",pool="gpu",health="Degraded"}
    values: 1x30
  alert_rule_test:
  - {eval_time: 14m, alertname: RolloutPinPoolDegraded}
  - eval_time: 15m
    alertname: RolloutPinPoolDegraded
    exp_alerts:
    - exp_labels: {severity: warning, context: east, kind: NodePool, pool_namespace: clusters, pool: gpu, health: Degraded}
      exp_annotations:
        summary: NodePool clusters/gpu is degraded
        description: "Machines or conditions have failed, and no rollout is pending. For the cause, run: kubectl rollout-pin explain nodepool/gpu -n clusters --context east"
- name: a text file that is no longer written
  interval: 1m
  input_series:
  - {series: rollout_pin_read_success, values: 1x40}
  - {series: rollout_pin_last_successful_read_timestamp_seconds, values: 0+60x10 600x30}
  alert_rule_test:
  - {eval_time: 24m, alertname: RolloutPinDataStale}
  - eval_time: 27m
    alertname: RolloutPinDataStale
    exp_alerts: &stale
    - exp_labels: {severity: warning}
      exp_annotations: &unknown
        summary: The health of the pools is not known
        description: "The exporter is down or cannot read the cluster, so the alerts about pools cannot fire. Read its log, and run: kubectl rollout-pin explain -A --health Stuck,Degraded"
- name: reads that fail briefly, then for long
  interval: 1m
  input_series:
  - {series: rollout_pin_read_success, values: 1 0 0 1x6 0x20}
  - {series: rollout_pin_last_successful_read_timestamp_seconds, values: 0+60x30}
  alert_rule_test:
  - {eval_time: 8m, alertname: RolloutPinDataStale}
  - {eval_time: 16m, alertname: RolloutPinDataStale, exp_alerts: *stale}
- name: reads that fail before and after a restart
  interval: 1m
  input_series:
  - {series: 'rollout_pin_read_success{job="pools",instance="a"}', values: 0x9 stale}
  - {series: 'rollout_pin_read_success{job="pools",instance="b"}', values: _x12 0x9}
  alert_rule_test:
  - eval_time: 13m
    alertname: RolloutPinDataStale
    exp_alerts:
    - exp_labels: {severity: warning, job: pools}
      exp_annotations: *unknown
- name: no exporter
  interval: 1m
  alert_rule_test:
  - {eval_time: 6m, alertname: RolloutPinDataStale, exp_alerts: *stale}
