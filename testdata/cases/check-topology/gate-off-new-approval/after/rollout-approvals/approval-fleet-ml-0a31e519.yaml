# Written by kubectl rollout-pin approve.
apiVersion: v1
kind: ConfigMap
metadata:
  name: approval-fleet-ml-0a31e519
  namespace: "fleet"
  labels:
    rollout-pin.dev/approval: v1
data:
  approvals: |
    - subject: ControlPlane/fleet/ml
      action: replace
      reason: planned upgrade
      generation: 1
      digest: 03067adbc6ecb10a211dcb0b6fd09b53
      sources:
        - object: Cluster/fleet/ml
          digest: c9fb3119b80becc71edc6b251acd5d0d
        - object: ClusterClass/fleet/std
          digest: 7893c59b69697c05ff109ec7c395ce3c
        - object: DockerMachineTemplate/fleet/std
          digest: f99765a0023cd2a3ab6167b9878f0c27
        - object: KubeadmControlPlaneTemplate/fleet/std
          digest: 118156d1809f4107d6c9a453e145c2a6
        - object: only what was reported
          digest: a9128b414441ab04b9968fdb86dcdd46
    - subject: MachineDeployment/fleet/ml/inference
      action: replace
      reason: planned upgrade
      generation: 1
      digest: 0b8944f03460753bebd4053b4c5231f9
      sources:
        - object: Cluster/fleet/ml
          digest: b1d8eb11de101b1aa435cb0235ff74d8
        - object: ClusterClass/fleet/std
          digest: 1f8ae1534b83672fbd6f0bc2b84ae864
        - object: DockerMachineTemplate/fleet/std
          digest: f99765a0023cd2a3ab6167b9878f0c27
        - object: KubeadmConfigTemplate/fleet/std
          digest: c0f0592cce0f91f1813ea20c892b6f3a
        - object: only what was reported
          digest: a9128b414441ab04b9968fdb86dcdd46
