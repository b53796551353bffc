# Written by kubectl rollout-pin approve.
apiVersion: v1
kind: ConfigMap
metadata:
  name: approval-team-shop-50dc1c1d
  namespace: "team"
  labels:
    rollout-pin.dev/approval: v1
data:
  approvals: |
    - subject: Cluster/team/shop
      action: apply
      reason: planned
      generation: 1
      digest: 6e232714ae1d3d37342a69bbdc3153ae
      sources:
        - object: only what was reported
          digest: a9128b414441ab04b9968fdb86dcdd46
    - subject: KubeadmControlPlane/team/shop
      action: delete
      reason: planned
      generation: 1
      digest: 4982d8aa8ce038e03763575a9ba169aa
      sources:
        - object: AWSMachineTemplate/team/shop-cp
          digest: 332dedbb87b0e394e120e1876bd640af
        - object: KubeadmControlPlane/team/shop
          digest: 76b8dc0a81bc61051b4126515dab3440
        - object: its owner stays
          digest: 5e622f11aa076043617a4e266028ef69
        - object: only what was reported
          digest: a9128b414441ab04b9968fdb86dcdd46
    - subject: MachineDeployment/team/web
      action: delete
      reason: planned
      generation: 1
      digest: 933d29d1112b6970bd91818791ff83ea
      sources:
        - object: AWSMachineTemplate/team/web-2
          digest: 332dedbb87b0e394e120e1876bd640af
        - object: KubeadmConfigTemplate/team/web
          digest: 8a6c46656f1120c5674607a31acaebb5
        - object: MachineDeployment/team/web
          digest: 5cbb5d195ccee68728f53e83a4c2ac3c
        - object: its owner stays
          digest: 5e622f11aa076043617a4e266028ef69
        - object: only what was reported
          digest: a9128b414441ab04b9968fdb86dcdd46
