# A settled KubeVirt pool after two rollouts. Secret cleanup does not run on this platform, so
# the user data of both older payloads is still there. The lists are as the API server returns them.
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: shop, namespace: clusters, generation: 1, creationTimestamp: "2026-07-01T08:00:00Z"}
spec:
  platform: {type: KubeVirt}
  release: {image: "example.com/ocp-release:4.18.10-multi"}
status: {version: {history: [{state: Completed, version: 4.18.10}]}}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  namespace: clusters
  generation: 3
  creationTimestamp: "2026-07-01T08:00:00Z"
  annotations:
    hypershift.openshift.io/nodePoolCurrentConfig: 7be0c1d4
    hypershift.openshift.io/nodePoolCurrentConfigVersion: 9c41e7a2
spec:
  clusterName: shop
  replicas: 2
  release: {image: "example.com/ocp-release:4.18.10-multi"}
  management: {upgradeType: Replace}
  platform: {type: KubeVirt}
status:
  replicas: 2
  version: 4.18.10
  conditions:
  - {type: UpdatingVersion, status: "False", reason: AsExpected, observedGeneration: 3, lastTransitionTime: "2026-09-14T09:25:00Z"}
  - {type: UpdatingConfig, status: "False", reason: AsExpected, observedGeneration: 3, lastTransitionTime: "2026-07-01T08:20:00Z"}
  - {type: Ready, status: "True", reason: AsExpected, observedGeneration: 3, lastTransitionTime: "2026-09-14T09:25:00Z"}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeploymentList
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineDeployment
  metadata:
    name: workers
    namespace: clusters-shop
    creationTimestamp: "2026-07-01T08:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
  spec:
    replicas: 2
    template: {spec: {version: 4.18.10, bootstrap: {dataSecretName: user-data-workers-9c41e7a2}}}
  status: {replicas: 2, availableReplicas: 2, upToDateReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSetList
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineSet
  metadata:
    name: workers-7kq2m
    namespace: clusters-shop
    creationTimestamp: "2026-08-10T09:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
    ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: workers, controller: true}]
  spec:
    replicas: 0
    template: {spec: {version: 4.18.8, bootstrap: {dataSecretName: user-data-workers-5d20b6f8}}}
  status: {replicas: 0, availableReplicas: 0, upToDateReplicas: 0}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineSet
  metadata:
    name: workers-x4vzt
    namespace: clusters-shop
    creationTimestamp: "2026-09-14T09:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
    ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: workers, controller: true}]
  spec:
    replicas: 2
    template: {spec: {version: 4.18.10, bootstrap: {dataSecretName: user-data-workers-9c41e7a2}}}
  status: {replicas: 2, availableReplicas: 2, upToDateReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineList
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    name: workers-x4vzt-b8n5c
    namespace: clusters-shop
    creationTimestamp: "2026-09-14T09:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
    ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: workers-x4vzt, controller: true}]
  spec: {version: 4.18.10, bootstrap: {dataSecretName: user-data-workers-9c41e7a2}}
  status: {phase: Running, nodeRef: {name: workers-x4vzt-b8n5c}}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    name: workers-x4vzt-m2wlp
    namespace: clusters-shop
    creationTimestamp: "2026-09-14T09:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
    ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: workers-x4vzt, controller: true}]
  spec: {version: 4.18.10, bootstrap: {dataSecretName: user-data-workers-9c41e7a2}}
  status: {phase: Running, nodeRef: {name: workers-x4vzt-m2wlp}}
---
apiVersion: v1
kind: SecretList
items:
- apiVersion: v1
  kind: Secret
  metadata:
    name: user-data-workers-5d20b6f8
    namespace: clusters-shop
    creationTimestamp: "2026-08-10T09:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
- apiVersion: v1
  kind: Secret
  metadata:
    name: token-workers-9c41e7a2
    namespace: clusters-shop
    creationTimestamp: "2026-09-14T09:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
      hypershift.openshift.io/last-token-generation-time: "2026-09-20T08:00:00Z"
- apiVersion: v1
  kind: Secret
  metadata:
    name: user-data-workers-9c41e7a2
    namespace: clusters-shop
    creationTimestamp: "2026-09-14T09:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
- apiVersion: v1
  kind: Secret
  metadata:
    name: user-data-workers-e83f09a1
    namespace: clusters-shop
    creationTimestamp: "2026-07-01T08:00:00Z"
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
