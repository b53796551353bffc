ignore:
- rule: rollout/not-allowed
  file: hub/orders.yaml
  reason: this cluster is only for tests
