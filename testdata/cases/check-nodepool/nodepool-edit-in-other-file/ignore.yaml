ignore:
- rule: rollout/not-allowed
  file: new/pool.yaml
  reason: this pool may roll at any time
