# Written by kubectl rollout-pin approve.
apiVersion: v1
kind: ConfigMap
metadata:
  name: approval-fleet-shop-a2402b96
  namespace: "fleet"
  labels:
    rollout-pin.dev/approval: v1
data:
  approvals: |
    - subject: HelmRelease/fleet/shop
      action: apply
      reason: ok
      generation: 1
      digest: ebaad0e5329549967c543568994e288a
      sources:
        - object: only what was reported
          digest: a9128b414441ab04b9968fdb86dcdd46
