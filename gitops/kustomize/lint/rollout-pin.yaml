apiVersion: rollout-pin.dev/v1alpha1
kind: RolloutPin
metadata:
  name: rollout-pin
  annotations:
    config.kubernetes.io/function: |
      exec:
        path: kubectl-rollout_pin
        args: [fn]
spec:
  emit: none
  checks: [lint]
  # An exec function can read folders too:
  # modules: [module]
