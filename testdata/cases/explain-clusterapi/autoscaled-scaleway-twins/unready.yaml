apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: birch
  namespace: team
  uid: u-cluster-birch
  generation: 1
  resourceVersion: '9'
  creationTimestamp: '2026-10-02T07:00:00Z'
  labels: {cluster.x-k8s.io/cluster-name: birch}
  managedFields:
  - manager: kustomize-controller
    operation: Apply
    apiVersion: cluster.x-k8s.io/v1beta2
    time: '2026-10-02T07:00:00Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:controlPlaneRef: {}
spec:
  controlPlaneRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: ScalewayManagedControlPlane, name: birch-cp}
status:
  phase: Provisioned
  observedGeneration: 1
  initialization: {controlPlaneInitialized: true, infrastructureProvisioned: true}
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: Available}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: Ready}
  - {type: ControlPlaneInitialized, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: Initialized}
  - {type: ControlPlaneAvailable, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: Available}
  - {type: RemoteConnectionProbe, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: ProbeSucceeded}
  - {type: Paused, status: 'False', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: NotPaused}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
kind: ScalewayManagedControlPlane
metadata:
  name: birch-cp
  namespace: team
  uid: u-scalewaymanagedcontrolplane-birch-cp
  generation: 1
  resourceVersion: '9'
  creationTimestamp: '2026-10-02T07:00:00Z'
  labels: {cluster.x-k8s.io/cluster-name: birch}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, name: birch, uid: u-cluster-birch, controller: true}
  managedFields:
  - manager: kustomize-controller
    operation: Apply
    apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
    time: '2026-10-02T07:00:00Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:type: {}
        f:version: {}
spec: {type: kapsule, version: v1.33.4}
status:
  version: v1.33.4
  externalManagedControlPlane: true
  initialization: {controlPlaneInitialized: true}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: Ready}
  - {type: ClusterReady, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: Ready}
  - {type: Paused, status: 'False', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: NotPaused}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: batch
  namespace: team
  uid: u-machinepool-batch
  generation: 1
  resourceVersion: '9'
  creationTimestamp: '2026-10-02T07:00:00Z'
  labels: {cluster.x-k8s.io/cluster-name: birch}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, name: birch, uid: u-cluster-birch, controller: true}
  managedFields:
  - manager: kustomize-controller
    operation: Apply
    apiVersion: cluster.x-k8s.io/v1beta2
    time: '2026-10-02T07:00:00Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:clusterName: {}
        f:replicas: {}
        f:providerIDList: {}
        f:template: {}
spec:
  clusterName: birch
  replicas: 3
  providerIDList: ['example:///batch-0', 'example:///batch-1', 'example:///batch-2', 'example:///batch-3', 'example:///batch-4']
  template:
    spec:
      clusterName: birch
      bootstrap: {dataSecretName: ''}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: ScalewayManagedMachinePool, name: batch}
      version: v1.33.4
status:
  phase: ScalingDown
  observedGeneration: 1
  replicas: 5
  readyReplicas: 3
  availableReplicas: 3
  upToDateReplicas: 3
  initialization: {bootstrapDataSecretCreated: true, infrastructureProvisioned: true}
  nodeRefs:
  - {apiVersion: v1, kind: Node, name: batch-0}
  - {apiVersion: v1, kind: Node, name: batch-1}
  - {apiVersion: v1, kind: Node, name: batch-2}
  - {apiVersion: v1, kind: Node, name: batch-3}
  - {apiVersion: v1, kind: Node, name: batch-4}
  conditions:
  - {type: Paused, status: 'False', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: NotPaused}
  versions:
  - {version: v1.33.4, replicas: 5}
  deprecated:
    v1beta1:
      readyReplicas: 3
      availableReplicas: 3
      conditions:
      - {type: Ready, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z'}
      - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z'}
      - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z'}
      - {type: ReplicasReady, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
kind: ScalewayManagedMachinePool
metadata:
  name: batch
  namespace: team
  uid: u-scalewaymanagedmachinepool-batch
  generation: 1
  resourceVersion: '9'
  creationTimestamp: '2026-10-02T07:00:00Z'
  labels: {cluster.x-k8s.io/cluster-name: birch}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, name: batch, uid: u-machinepool-batch, controller: true}
  managedFields:
  - manager: kustomize-controller
    operation: Apply
    apiVersion: infrastructure.cluster.x-k8s.io/v1alpha2
    time: '2026-10-02T07:00:00Z'
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:nodeType: {}
        f:zone: {}
        f:scaling: {}
        f:providerIDList: {}
spec:
  nodeType: PRO2-S
  zone: fr-par-1
  scaling: {autoscaling: true, minSize: 1, maxSize: 8}
  providerIDList: ['example:///batch-0', 'example:///batch-1', 'example:///batch-2', 'example:///batch-3', 'example:///batch-4']
status:
  replicas: 5
  ready: true
  initialization: {provisioned: true}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: Ready}
  - {type: PoolReady, status: 'True', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: Ready}
  - {type: Paused, status: 'False', lastTransitionTime: '2026-10-02T07:12:00Z', observedGeneration: 1, reason: NotPaused}
