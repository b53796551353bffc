apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: orchard
  namespace: farm
  uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 3
  deletionTimestamp: '2026-11-04T08:40:00Z'
  deletionGracePeriodSeconds: 0
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  finalizers:
  - cluster.cluster.x-k8s.io
spec:
  controlPlaneEndpoint:
    host: api.orchard.example.com
    port: 6443
  controlPlaneRef:
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    name: orchard-cp
    namespace: farm
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AWSCluster
    name: orchard
    namespace: farm
status:
  infrastructureReady: true
  controlPlaneReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  - type: ControlPlaneInitialized
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  - type: ControlPlaneReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  phase: Deleting
  observedGeneration: 3
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachinePool
metadata:
  name: pears
  namespace: farm
  uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 3
  deletionTimestamp: '2026-11-04T08:40:00Z'
  deletionGracePeriodSeconds: 0
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  finalizers:
  - machinepool.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
spec:
  clusterName: orchard
  replicas: 2
  providerIDList:
  - aws:///eu-west-1a/i-0a1b2c3d4e5f60000
  - aws:///eu-west-1a/i-0a1b2c3d4e5f60001
  template:
    spec:
      clusterName: orchard
      version: v1.21.9
      bootstrap:
        configRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
          kind: KubeadmConfig
          name: pears
          namespace: farm
        dataSecretName: pears
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AWSMachinePool
        name: pears
        namespace: farm
status:
  phase: Deleting
  replicas: 2
  readyReplicas: 2
  availableReplicas: 2
  bootstrapReady: true
  infrastructureReady: true
  nodeRefs:
  - apiVersion: v1
    kind: Node
    name: pears000000
  - apiVersion: v1
    kind: Node
    name: pears000001
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: ReplicasReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  observedGeneration: 3
