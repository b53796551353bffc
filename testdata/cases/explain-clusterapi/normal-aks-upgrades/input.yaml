apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: orchard
  namespace: farm
  uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  finalizers:
  - cluster.cluster.x-k8s.io
spec:
  controlPlaneEndpoint:
    host: api.orchard.example.com
    port: 6443
  controlPlaneRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureManagedControlPlane
    name: orchard-cp
    namespace: farm
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureManagedCluster
    name: orchard
    namespace: farm
status:
  infrastructureReady: true
  controlPlaneReady: true
  conditions:
  - type: Ready
    status: 'False'
    severity: Info
    reason: Updating
    message: managedcluster updating
    lastTransitionTime: '2026-11-04T11:18:00Z'
  - type: ControlPlaneInitialized
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  - type: ControlPlaneReady
    status: 'False'
    severity: Info
    reason: Updating
    message: managedcluster updating
    lastTransitionTime: '2026-11-04T11:18:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  phase: Provisioned
  observedGeneration: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedCluster
metadata:
  name: orchard
  namespace: farm
  uid: 7cc7dfae-d1a9-5dbc-8f1e-5305297c7cba
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
    controller: true
spec:
  controlPlaneEndpoint:
    host: api.orchard.example.com
    port: 6443
status:
  ready: true
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedControlPlane
metadata:
  name: orchard-cp
  namespace: farm
  uid: e3b08342-a045-5e74-b9d5-79b260708dda
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
    controller: true
spec:
  version: v1.31.2
status:
  ready: true
  initialized: true
  version: v1.30.4
  conditions:
  - type: Ready
    status: 'False'
    severity: Info
    reason: Updating
    message: managedcluster updating
    lastTransitionTime: '2026-11-04T11:18:00Z'
  - type: ManagedClusterRunning
    status: 'False'
    severity: Info
    reason: Updating
    message: managedcluster updating
    lastTransitionTime: '2026-11-04T11:18:00Z'
  - type: ResourceGroupReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:09:00Z'
  - type: VNetReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:09:00Z'
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachinePool
metadata:
  name: pears
  namespace: farm
  uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 3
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
  - aws:///us-west-2a/i-0a1b2c3d4e5f60000
  - aws:///us-west-2a/i-0a1b2c3d4e5f60001
  template:
    spec:
      clusterName: orchard
      version: v1.31.2
      bootstrap:
        dataSecretName: ''
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureManagedMachinePool
        name: pears
        namespace: farm
status:
  phase: Running
  replicas: 2
  readyReplicas: 2
  availableReplicas: 2
  bootstrapReady: true
  infrastructureReady: true
  conditions:
  - type: Ready
    status: 'False'
    severity: Info
    reason: Updating
    message: agentpools updating
    lastTransitionTime: '2026-11-04T11:18:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:20:00Z'
  - type: InfrastructureReady
    status: 'False'
    severity: Info
    reason: Updating
    message: agentpools updating
    lastTransitionTime: '2026-11-04T11:18:00Z'
  - type: ReplicasReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:20:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedMachinePool
metadata:
  name: pears
  namespace: farm
  uid: 0660643e-d6e4-51f0-b635-3a0a140f4d4e
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachinePool
    name: pears
    uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
    controller: true
spec:
  providerIDList:
  - aws:///us-west-2a/i-0a1b2c3d4e5f60000
  - aws:///us-west-2a/i-0a1b2c3d4e5f60001
status:
  ready: true
  replicas: 2
  conditions:
  - type: Ready
    status: 'False'
    severity: Info
    reason: Updating
    message: agentpools updating
    lastTransitionTime: '2026-11-04T11:18:00Z'
  - type: AgentPoolsReady
    status: 'False'
    severity: Info
    reason: Updating
    message: agentpools updating
    lastTransitionTime: '2026-11-04T11:18:00Z'
