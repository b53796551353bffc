# A rule file for Prometheus. With the Prometheus Operator, use it as the spec of a PrometheusRule.
# The rules drop the labels that change with the cause or the exporter's pod, so that an alert goes on.
groups:
- name: rollout-pin
  rules:
  - alert: RolloutPinPoolStuck
    expr: max without (reason, instance, pod) (rollout_pin_pool_health{health="Stuck"})
    for: 10m
    labels:
      severity: critical
    annotations:
      summary: '{{ $labels.kind }} {{ $labels.pool_namespace }}/{{ $labels.pool }} is stuck'
      description: >-
        Its machines cannot be created, replaced or removed. For the cause, run:
        kubectl rollout-pin explain {{ $labels.kind | toLower }}/{{ $labels.pool }} -n {{ $labels.pool_namespace }}{{ with $labels.context }} --context {{ . }}{{ end }}
  - alert: RolloutPinPoolDegraded
    expr: max without (reason, instance, pod) (rollout_pin_pool_health{health="Degraded"})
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
      time() - max without (instance, pod) (rollout_pin_last_successful_read_timestamp_seconds) > 600
      or max without (instance, pod) (rollout_pin_read_success) == 0
      or absent(rollout_pin_read_success)
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The health of the pools is not known
      description: >-
        The exporter is down or cannot read the cluster, so the alerts about pools cannot fire.
        Read its log, and run: kubectl rollout-pin explain -A --health Stuck,Degraded
