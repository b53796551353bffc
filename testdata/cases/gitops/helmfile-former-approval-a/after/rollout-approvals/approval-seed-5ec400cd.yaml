# Written by kubectl rollout-pin approve.
apiVersion: v1
kind: ConfigMap
metadata:
  name: approval-seed-5ec400cd
  namespace: "default"
  labels:
    rollout-pin.dev/approval: v1
data:
  approvals: |
    - subject: Helmfile//seed
      action: apply
      reason: planned
      generation: 1
      digest: 754c45ff141e8fd9b87033bcdab05813
      sources:
        - object: the other files that it may read
          digest: ba7be72665c8ed9c957a9dc0c2b14707
