apiVersion: cluster.x-k8s.io/v1beta2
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
    apiGroup: controlplane.cluster.x-k8s.io
    kind: RKE2ControlPlane
    name: orchard-cp
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: VSphereCluster
    name: orchard
status:
  initialization:
    infrastructureProvisioned: true
    controlPlaneInitialized: true
  conditions:
  - type: Available
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: RemoteConnectionProbe
    status: 'True'
    reason: ProbeSucceeded
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: InfrastructureReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: ControlPlaneInitialized
    status: 'True'
    reason: Initialized
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: ControlPlaneAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: WorkersAvailable
    status: 'True'
    reason: NoWorkers
    lastTransitionTime: '2026-10-05T12:00:00Z'
    observedGeneration: 1
    message: ''
  - type: ControlPlaneMachinesReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 1
    message: ''
  - type: WorkerMachinesReady
    status: 'True'
    reason: NoReplicas
    lastTransitionTime: '2026-10-05T12:00:00Z'
    observedGeneration: 1
    message: ''
  - type: ControlPlaneMachinesUpToDate
    status: 'False'
    reason: NotUpToDate
    message: "* Machine orchard-cp-h4w9z:\n  * Version v1.34.8+rke2r1, v1.35.5+rke2r1 required"
    lastTransitionTime: '2026-11-04T08:50:00Z'
    observedGeneration: 1
  - type: WorkerMachinesUpToDate
    status: 'True'
    reason: NoReplicas
    lastTransitionTime: '2026-10-05T12:00:00Z'
    observedGeneration: 1
    message: ''
  - type: RollingOut
    status: 'True'
    reason: RollingOut
    message: '* RKE2ControlPlane orchard-cp: Rolling 1 replicas with outdated spec(1 replicas up to date)'
    lastTransitionTime: '2026-11-04T08:50:00Z'
    observedGeneration: 1
  - type: Remediating
    status: 'False'
    reason: NotRemediating
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: ScalingUp
    status: 'False'
    reason: NotScalingUp
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: ScalingDown
    status: 'True'
    reason: ScalingDown
    message: '* RKE2ControlPlane orchard-cp: Scaling down from 2 to 1 replicas'
    lastTransitionTime: '2026-11-04T08:51:00Z'
    observedGeneration: 1
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  phase: Provisioned
  observedGeneration: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: VSphereCluster
metadata:
  name: orchard
  namespace: farm
  uid: 30a39352-6af3-5adb-9a84-d64583a8390d
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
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
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: RKE2ControlPlane
metadata:
  name: orchard-cp
  namespace: farm
  uid: 7bcc42b8-47b3-5265-9b68-3a05dd3872dd
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  finalizers:
  - rke2.controlplane.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
    controller: true
spec:
  replicas: 1
  version: v1.35.5+rke2r1
  rolloutStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: VSphereMachineTemplate
        name: orchard-cp
status:
  initialization:
    controlPlaneInitialized: true
  replicas: 2
  readyReplicas: 2
  availableReplicas: 2
  upToDateReplicas: 1
  version: v1.34.8+rke2r1
  conditions:
  - type: Available
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 2
    message: ''
  - type: Initialized
    status: 'True'
    reason: Initialized
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 2
    message: ''
  - type: CertificatesAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 2
    message: ''
  - type: EtcdClusterHealthy
    status: 'True'
    reason: Healthy
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 2
    message: ''
  - type: ControlPlaneComponentsHealthy
    status: 'True'
    reason: Healthy
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 2
    message: ''
  - type: MachinesReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 2
    message: ''
  - type: MachinesUpToDate
    status: 'False'
    reason: NotUpToDate
    message: "* Machine orchard-cp-h4w9z:\n  * Version v1.34.8+rke2r1, v1.35.5+rke2r1 required"
    lastTransitionTime: '2026-11-04T08:50:00Z'
    observedGeneration: 2
  - type: RollingOut
    status: 'True'
    reason: RollingOut
    message: Rolling 1 replicas with outdated spec(1 replicas up to date)
    lastTransitionTime: '2026-11-04T08:50:00Z'
    observedGeneration: 2
  - type: ScalingDown
    status: 'True'
    reason: ScalingDown
    message: Scaling down from 2 to 1 replicas
    lastTransitionTime: '2026-11-04T08:51:00Z'
    observedGeneration: 2
  - type: ScalingUp
    status: 'False'
    reason: NotScalingUp
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 2
    message: ''
  - type: Remediating
    status: 'False'
    reason: NotRemediating
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 2
    message: ''
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 2
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 2
    message: ''
  observedGeneration: 2
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: orchard-cp-h4w9z
  namespace: farm
  uid: cad1a8c6-eceb-5ce1-9e1f-faabd65aba41
  creationTimestamp: '2026-10-05T12:02:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  annotations:
    pre-terminate.delete.hook.machine.cluster.x-k8s.io/rke2-cleanup: ''
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
    kind: RKE2ControlPlane
    name: orchard-cp
    uid: 7bcc42b8-47b3-5265-9b68-3a05dd3872dd
    controller: true
spec:
  clusterName: orchard
  version: v1.34.8+rke2r1
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: RKE2Config
      name: orchard-cp-h4w9z
    dataSecretName: orchard-cp-h4w9z
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: VSphereMachine
    name: orchard-cp-h4w9z
  providerID: vsphere://4215a0c1-7b3e-4d52-9f60-1c2d3e4f5a60
status:
  phase: Running
  nodeRef:
    name: orchard-cp-h4w9z
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  conditions:
  - type: Available
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 3
    message: ''
  - type: Ready
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 3
    message: ''
  - type: UpToDate
    status: 'False'
    reason: NotUpToDate
    message: '* Version v1.34.8+rke2r1, v1.35.5+rke2r1 required'
    lastTransitionTime: '2026-11-04T08:50:00Z'
    observedGeneration: 3
  - type: BootstrapConfigReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:02:00Z'
    observedGeneration: 3
    message: ''
  - type: InfrastructureReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:04:00Z'
    observedGeneration: 3
    message: ''
  - type: NodeHealthy
    status: 'True'
    reason: NodeHealthy
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 3
    message: ''
  - type: NodeReady
    status: 'True'
    reason: NodeReady
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 3
    message: ''
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-10-05T12:02:00Z'
    observedGeneration: 3
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-10-05T12:02:00Z'
    observedGeneration: 3
    message: ''
  - type: AgentHealthy
    status: 'True'
    reason: Healthy
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 3
    message: ''
  - type: EtcdMemberHealthy
    status: 'True'
    reason: Healthy
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 3
    message: ''
  - type: NodeMetadataUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 3
    message: ''
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: VSphereMachine
metadata:
  name: orchard-cp-h4w9z
  namespace: farm
  uid: e4aa760c-fd46-59ec-91c4-535411f2e9c2
  creationTimestamp: '2026-10-05T12:02:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  annotations:
    cluster.x-k8s.io/cloned-from-name: orchard-cp
    cluster.x-k8s.io/cloned-from-groupkind: VSphereMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - vspheremachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: orchard-cp-h4w9z
    uid: cad1a8c6-eceb-5ce1-9e1f-faabd65aba41
    controller: true
spec:
  providerID: vsphere://4215a0c1-7b3e-4d52-9f60-1c2d3e4f5a60
status:
  ready: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: VMProvisioned
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: RKE2Config
metadata:
  name: orchard-cp-h4w9z
  namespace: farm
  uid: c3083adc-d85d-5e8f-bafc-645b6f6ee4e9
  creationTimestamp: '2026-10-05T12:02:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: orchard-cp-h4w9z
    uid: cad1a8c6-eceb-5ce1-9e1f-faabd65aba41
    controller: true
spec: {}
status:
  dataSecretName: orchard-cp-h4w9z
  initialization:
    dataSecretCreated: true
  conditions:
  - type: Ready
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:02:00Z'
    observedGeneration: 1
    message: ''
  - type: DataSecretAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:02:00Z'
    observedGeneration: 1
    message: ''
  - type: CertificatesAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:02:00Z'
    observedGeneration: 1
    message: ''
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: orchard-cp-m8p3s
  namespace: farm
  uid: d1adbd18-c3fa-5f4e-9f43-bcc7e98dc31f
  creationTimestamp: '2026-11-04T08:51:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  annotations:
    pre-terminate.delete.hook.machine.cluster.x-k8s.io/rke2-cleanup: ''
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
    kind: RKE2ControlPlane
    name: orchard-cp
    uid: 7bcc42b8-47b3-5265-9b68-3a05dd3872dd
    controller: true
spec:
  clusterName: orchard
  version: v1.35.5+rke2r1
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: RKE2Config
      name: orchard-cp-m8p3s
    dataSecretName: orchard-cp-m8p3s
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: VSphereMachine
    name: orchard-cp-m8p3s
  providerID: vsphere://4215a0c1-7b3e-4d52-9f60-1c2d3e4f5a61
status:
  phase: Running
  nodeRef:
    name: orchard-cp-m8p3s
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  conditions:
  - type: Available
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 3
    message: ''
  - type: Ready
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 3
    message: ''
  - type: UpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-11-04T08:51:00Z'
    observedGeneration: 3
    message: ''
  - type: BootstrapConfigReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-11-04T08:51:00Z'
    observedGeneration: 3
    message: ''
  - type: InfrastructureReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-11-04T08:53:00Z'
    observedGeneration: 3
    message: ''
  - type: NodeHealthy
    status: 'True'
    reason: NodeHealthy
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 3
    message: ''
  - type: NodeReady
    status: 'True'
    reason: NodeReady
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 3
    message: ''
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-11-04T08:51:00Z'
    observedGeneration: 3
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-11-04T08:51:00Z'
    observedGeneration: 3
    message: ''
  - type: AgentHealthy
    status: 'True'
    reason: Healthy
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 3
    message: ''
  - type: EtcdMemberHealthy
    status: 'True'
    reason: Healthy
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 3
    message: ''
  - type: NodeMetadataUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-11-04T08:55:00Z'
    observedGeneration: 3
    message: ''
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: VSphereMachine
metadata:
  name: orchard-cp-m8p3s
  namespace: farm
  uid: fb292525-c7ec-5f32-8e6d-6186271c870a
  creationTimestamp: '2026-11-04T08:51:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  annotations:
    cluster.x-k8s.io/cloned-from-name: orchard-cp
    cluster.x-k8s.io/cloned-from-groupkind: VSphereMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - vspheremachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: orchard-cp-m8p3s
    uid: d1adbd18-c3fa-5f4e-9f43-bcc7e98dc31f
    controller: true
spec:
  providerID: vsphere://4215a0c1-7b3e-4d52-9f60-1c2d3e4f5a61
status:
  ready: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-11-04T08:53:00Z'
  - type: VMProvisioned
    status: 'True'
    lastTransitionTime: '2026-11-04T08:53:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: RKE2Config
metadata:
  name: orchard-cp-m8p3s
  namespace: farm
  uid: 4873a2c7-5257-5cfe-9a95-fe7e1f99495b
  creationTimestamp: '2026-11-04T08:51:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: orchard-cp-m8p3s
    uid: d1adbd18-c3fa-5f4e-9f43-bcc7e98dc31f
    controller: true
spec: {}
status:
  dataSecretName: orchard-cp-m8p3s
  initialization:
    dataSecretCreated: true
  conditions:
  - type: Ready
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-11-04T08:51:00Z'
    observedGeneration: 1
    message: ''
  - type: DataSecretAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-11-04T08:51:00Z'
    observedGeneration: 1
    message: ''
  - type: CertificatesAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-11-04T08:51:00Z'
    observedGeneration: 1
    message: ''
  observedGeneration: 1
