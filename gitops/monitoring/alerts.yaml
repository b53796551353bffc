# A rule file for Prometheus. prometheus-operator/ has the same rules as a PrometheusRule.
#
# The rules drop the labels that change with the cause or the exporter's pod, so that an alert goes on.
# While the exporter restarts or cannot read the cluster, the last health counts for five minutes.
groups:
- name: rollout-pin
  rules:
  - alert: RolloutPinPoolStuck
    expr: |-
      max without (reason, instance, pod) (
        rollout_pin_pool_health{health="Stuck"}
        or (
          last_over_time(rollout_pin_pool_health{health="Stuck"}[5m])
          unless ignoring (context, kind, pool_namespace, pool, pool_cluster, health, reason, instance, pod)
          rollout_pin_read_success == 1
        )
      )
    for: 10m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.kind }} {{ $labels.pool_namespace }}/{{ $labels.pool }} is stuck'
      description: >-
        Its machines cannot be created, replaced or removed. For the cause, run:
        kubectl rollout-pin explain {{ $labels.kind | toLower }}/{{ $labels.pool }} -n {{ $labels.pool_namespace }}{{ with $labels.context }} --context {{ . }}{{ end }}
  - alert: RolloutPinPoolDegraded
    expr: |-
      max without (reason, instance, pod) (
        rollout_pin_pool_health{health="Degraded"}
        or (
          last_over_time(rollout_pin_pool_health{health="Degraded"}[5m])
          unless ignoring (context, kind, pool_namespace, pool, pool_cluster, health, reason, instance, pod)
          rollout_pin_read_success == 1
        )
      )
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: '{{ $labels.kind }} {{ $labels.pool_namespace }}/{{ $labels.pool }} is degraded'
      description: >-
        Machines or conditions have failed, and no rollout is pending. For the cause, run:
        kubectl rollout-pin explain {{ $labels.kind | toLower }}/{{ $labels.pool }} -n {{ $labels.pool_namespace }}{{ with $labels.context }} --context {{ . }}{{ end }}
  - alert: RolloutPinDataStale
    expr: >-
      time() - max without (instance, pod) (last_over_time(rollout_pin_last_successful_read_timestamp_seconds[5m])) > 600
      or max without (instance, pod) (last_over_time(rollout_pin_read_success[5m])) == 0
      or absent(rollout_pin_read_success)
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The health of the pools is not known
      description: >-
        The exporter is down or cannot read the cluster, so the alerts about pools cannot fire.
        Read its log, and run: kubectl rollout-pin explain -A --health Stuck,Degraded
