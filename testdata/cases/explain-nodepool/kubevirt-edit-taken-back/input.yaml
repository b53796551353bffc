apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: prod, namespace: team-a, generation: 1, resourceVersion: "1"}
spec:
  platform: {type: KubeVirt}
  pullSecret: {name: pull}
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.1-x86_64"}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: gpu
  namespace: team-a
  generation: 6
  resourceVersion: "5"
  annotations:
    hypershift.openshift.io/nodePoolCurrentConfigVersion: 85d68b7f
    hypershift.openshift.io/nodePoolCurrentRolloutConfig: 0974d1c2
    hypershift.openshift.io/nodePoolInProgressRolloutConfig: f276c2a8
spec:
  clusterName: prod
  replicas: 2
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.1-x86_64"}
  management: {upgradeType: Replace}
  platform: {type: KubeVirt}
status:
  version: 4.19.1
  replicas: 2
  conditions:
  - {type: ValidReleaseImage, status: "True", reason: AsExpected, message: "", observedGeneration: 6, lastTransitionTime: "2026-03-01T09:00:00Z"}
  - {type: UpdatingConfig, status: "True", reason: AsExpected, message: "Updating config in progress. Target config: 396c3e72", observedGeneration: 6, lastTransitionTime: "2026-03-01T09:00:00Z"}
  - {type: UpdatingVersion, status: "False", reason: AsExpected, message: "", observedGeneration: 6, lastTransitionTime: "2026-03-01T09:00:00Z"}
  - {type: ConfigUpdatePending, status: "False", reason: AsExpected, message: "", observedGeneration: 6, lastTransitionTime: "2026-03-01T09:00:00Z"}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: gpu
  namespace: team-a-prod
  generation: 4
  annotations:
    hypershift.openshift.io/nodePool: team-a/gpu
    hypershift.openshift.io/nodePoolTargetRolloutConfig: f276c2a8
spec:
  clusterName: prod-x1
  replicas: 2
  template:
    spec:
      clusterName: prod-x1
      version: 4.19.1
      bootstrap: {dataSecretName: user-data-gpu-a49f15d4}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: KubevirtMachineTemplate, name: gpu-11aa22bb}
status: {observedGeneration: 4, replicas: 3, readyReplicas: 2, availableReplicas: 2, upToDateReplicas: 1}
---
apiVersion: v1
kind: SecretList
items:
- metadata:
    name: token-gpu-85d68b7f
    namespace: team-a-prod
    creationTimestamp: "2026-02-01T08:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: team-a/gpu
      hypershift.openshift.io/last-token-generation-time: "2026-02-01T08:00:00Z"
      hypershift.openshift.io/ignition-token-expiration-timestamp: "2026-03-01T10:00:00Z"
- metadata:
    name: user-data-gpu-85d68b7f
    namespace: team-a-prod
    creationTimestamp: "2026-02-01T08:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: team-a/gpu
- metadata:
    name: token-gpu-a49f15d4
    namespace: team-a-prod
    creationTimestamp: "2026-03-01T08:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: team-a/gpu
      hypershift.openshift.io/last-token-generation-time: "2026-03-01T08:00:00Z"
- metadata:
    name: user-data-gpu-a49f15d4
    namespace: team-a-prod
    creationTimestamp: "2026-03-01T08:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: team-a/gpu
- metadata:
    name: token-gpu-0f2fb81d
    namespace: team-a-prod
    creationTimestamp: "2026-03-01T08:20:00Z"
    annotations:
      hypershift.openshift.io/nodePool: team-a/gpu
      hypershift.openshift.io/last-token-generation-time: "2026-03-01T08:20:00Z"
- metadata:
    name: user-data-gpu-0f2fb81d
    namespace: team-a-prod
    creationTimestamp: "2026-03-01T08:20:00Z"
    annotations:
      hypershift.openshift.io/nodePool: team-a/gpu
