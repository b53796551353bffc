apiVersion: rollout-pin.dev/v1alpha1
entries:
- fingerprint: 0fdf229c2d53d84844c77f0f0ccbb795
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: ml
    namespace: fleet
  rule: pin/defers-hooks-ignored
- fingerprint: 09a15589a3fd82a08569e68aa0cbd0be
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: ml
    namespace: fleet
  rule: pin/gate-off-with-pins
- fingerprint: 7eb63a7f0a59d224c85266359e40d182
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: ml
    namespace: fleet
  rule: pin/kubeadm-join
  subject: MachineDeployment/training
- fingerprint: db7b63fbb2c91106806bfb5cde5490bd
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: ml
    namespace: fleet
  rule: pin/kubeadm-join
  subject: MachineDeployment/tuning
- fingerprint: 32b7f4e89ccca7eaf8c2444dc5ac82ba
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: ml
    namespace: fleet
  rule: pin/preflight-blocks-scale
  subject: MachineDeployment/training
- fingerprint: 7a7e62ff3363b2309484c6cda4b652ca
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: ml
    namespace: fleet
  rule: pin/preflight-blocks-scale
  subject: MachineDeployment/tuning
- fingerprint: 4bbc824e1bb60c49b10bbe594ce5844c
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: ml
    namespace: fleet
  rule: rollout/not-allowed
  subject: KubeadmControlPlane
- fingerprint: a9122c643e0f907916759aef52c47b1d
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: ml
    namespace: fleet
  rule: rollout/not-allowed
  subject: MachineDeployment/inference
kind: Baseline
