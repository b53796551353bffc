# Written by kubectl rollout-pin approve.
apiVersion: v1
kind: ConfigMap
metadata:
  name: approval-prod-harbour-adcbca21
  namespace: "prod"
  labels:
    rollout-pin.dev/approval: v1
data:
  approvals: |
    - subject: MachinePool/prod/harbour-web
      action: delete
      reason: planned
      generation: 1
      digest: 5b3b1c21853c9867f2b7a1978b32f7a8
      sources:
        - object: AWSManagedMachinePool/prod/harbour-web-m7i
          digest: b083b6a7258b6807d69f51e53e499e4d
        - object: Cluster/prod/harbour
          digest: e3b0c44298fc1c149afbf4c8996fb924
        - object: MachinePool/prod/harbour-web
          digest: 40da1460d1601faa405b3165f96d2c92
        - object: its owner stays
          digest: 5e622f11aa076043617a4e266028ef69
        - object: only what was reported
          digest: a9128b414441ab04b9968fdb86dcdd46
