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
      reason: r
      generation: 1
      digest: 982fd2081340ad8adb012960cc463857
      sources:
        - object: only what was reported
          digest: a9128b414441ab04b9968fdb86dcdd46
