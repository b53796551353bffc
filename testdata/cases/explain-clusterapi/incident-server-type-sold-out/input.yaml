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
    kind: KubeadmControlPlane
    name: orchard-cp
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HetznerCluster
    name: orchard
status:
  initialization:
    infrastructureProvisioned: true
    controlPlaneInitialized: true
  conditions:
  - type: Available
    status: 'False'
    reason: NotAvailable
    message: "* WorkersAvailable:\n  * MachineDeployment pears: 2 available replicas, at least 3 required (spec.strategy.rollout.maxUnavailable is 0, spec.replicas is 3)"
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 1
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
    status: 'False'
    reason: NotAvailable
    message: '* MachineDeployment pears: 2 available replicas, at least 3 required (spec.strategy.rollout.maxUnavailable is 0, spec.replicas is 3)'
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 1
  - type: ControlPlaneMachinesReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: WorkerMachinesReady
    status: 'False'
    reason: NotReady
    message: "* Machine pears-k7c2d-z9v4f:\n  * InfrastructureReady: failed to create HCloud server pears-k7c2d-z9v4f: error during placement (resource_unavailable, 5b1e07c9d2a84f36b0c47e19a6d3f280)\n \
      \ * NodeHealthy: Waiting for HCloudMachine to report spec.providerID"
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 1
  - type: ControlPlaneMachinesUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: WorkerMachinesUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: RollingOut
    status: 'False'
    reason: NotRollingOut
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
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
    status: 'False'
    reason: NotScalingDown
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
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
kind: HetznerCluster
metadata:
  name: orchard
  namespace: farm
  uid: ae23bf56-be58-5daa-81ae-bd4852d46db9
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
kind: KubeadmControlPlane
metadata:
  name: orchard-cp
  namespace: farm
  uid: af6bfa81-a634-534a-8259-cd097edee957
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  finalizers:
  - kubeadm.controlplane.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
    controller: true
spec:
  replicas: 1
  version: v1.33.4
  kubeadmConfigSpec: {}
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: HCloudMachineTemplate
        name: orchard-cp
status:
  replicas: 1
  readyReplicas: 1
  version: v1.33.4
  initialization:
    controlPlaneInitialized: true
  availableReplicas: 1
  upToDateReplicas: 1
  conditions:
  - type: Available
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: Initialized
    status: 'True'
    reason: Initialized
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: CertificatesAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: EtcdClusterHealthy
    status: 'True'
    reason: Healthy
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: ControlPlaneComponentsHealthy
    status: 'True'
    reason: Healthy
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: MachinesReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: MachinesUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
  - type: RollingOut
    status: 'False'
    reason: NotRollingOut
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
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
    status: 'False'
    reason: NotScalingDown
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 1
    message: ''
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
  observedGeneration: 1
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
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
    kind: KubeadmControlPlane
    name: orchard-cp
    uid: af6bfa81-a634-534a-8259-cd097edee957
    controller: true
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: KubeadmConfig
      name: orchard-cp-h4w9z
    dataSecretName: orchard-cp-h4w9z
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HCloudMachine
    name: orchard-cp-h4w9z
  providerID: hcloud://71000100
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
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:02:00Z'
    observedGeneration: 3
    message: ''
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
  - type: APIServerPodHealthy
    status: 'True'
    reason: Running
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 3
    message: ''
  - type: ControllerManagerPodHealthy
    status: 'True'
    reason: Running
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 3
    message: ''
  - type: SchedulerPodHealthy
    status: 'True'
    reason: Running
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 3
    message: ''
  - type: EtcdPodHealthy
    status: 'True'
    reason: Running
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 3
    message: ''
  - type: EtcdMemberHealthy
    status: 'True'
    reason: Healthy
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 3
    message: ''
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HCloudMachine
metadata:
  name: orchard-cp-h4w9z
  namespace: farm
  uid: e2bbd8a4-745c-55cd-a170-0d0c49a42d13
  creationTimestamp: '2026-10-05T12:02:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  annotations:
    cluster.x-k8s.io/cloned-from-name: orchard-cp
    cluster.x-k8s.io/cloned-from-groupkind: HCloudMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - hcloudmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: orchard-cp-h4w9z
    uid: cad1a8c6-eceb-5ce1-9e1f-faabd65aba41
    controller: true
spec:
  providerID: hcloud://71000100
status:
  ready: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: HCloudTokenAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: ServerCreateSucceeded
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: ServerAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata:
  name: orchard-cp-h4w9z
  namespace: farm
  uid: 3d009067-09b6-5626-b8a9-cb427302b9be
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
kind: MachineDeployment
metadata:
  name: pears
  namespace: farm
  uid: 2ffff211-9009-5524-997b-fbd6b3e11bea
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  annotations:
    machinedeployment.clusters.x-k8s.io/revision: '1'
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
spec:
  clusterName: orchard
  replicas: 3
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: orchard
      cluster.x-k8s.io/deployment-name: pears
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: orchard
        cluster.x-k8s.io/deployment-name: pears
    spec:
      clusterName: orchard
      version: v1.33.4
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: pears
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: HCloudMachineTemplate
        name: pears
  rollout:
    strategy:
      type: RollingUpdate
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
status:
  replicas: 3
  readyReplicas: 2
  availableReplicas: 2
  upToDateReplicas: 3
  phase: Running
  conditions:
  - type: Available
    status: 'False'
    reason: NotAvailable
    message: 2 available replicas, at least 3 required (spec.strategy.rollout.maxUnavailable is 0, spec.replicas is 3)
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
  - type: RollingOut
    status: 'False'
    reason: NotRollingOut
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  - type: MachinesReady
    status: 'False'
    reason: NotReady
    message: "* Machine pears-k7c2d-z9v4f:\n  * InfrastructureReady: failed to create HCloud server pears-k7c2d-z9v4f: error during placement (resource_unavailable, 5b1e07c9d2a84f36b0c47e19a6d3f280)\n \
      \ * NodeHealthy: Waiting for HCloudMachine to report spec.providerID"
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
  - type: MachinesUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  - type: ScalingUp
    status: 'False'
    reason: NotScalingUp
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
    message: ''
  - type: ScalingDown
    status: 'False'
    reason: NotScalingDown
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  - type: Remediating
    status: 'False'
    reason: NotRemediating
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  observedGeneration: 2
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: pears-k7c2d
  namespace: farm
  uid: b1318c9c-4574-587f-add2-be5a4fa6aa71
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
  annotations:
    machinedeployment.clusters.x-k8s.io/revision: '1'
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineDeployment
    name: pears
    uid: 2ffff211-9009-5524-997b-fbd6b3e11bea
    controller: true
spec:
  clusterName: orchard
  replicas: 3
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: orchard
      cluster.x-k8s.io/deployment-name: pears
      machine-template-hash: 2871940563-k7c2d
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: orchard
        cluster.x-k8s.io/deployment-name: pears
        machine-template-hash: 2871940563-k7c2d
    spec:
      clusterName: orchard
      version: v1.33.4
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: pears
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: HCloudMachineTemplate
        name: pears
status:
  replicas: 3
  readyReplicas: 2
  availableReplicas: 2
  upToDateReplicas: 3
  conditions:
  - type: MachinesReady
    status: 'False'
    reason: NotReady
    message: "* Machine pears-k7c2d-z9v4f:\n  * InfrastructureReady: failed to create HCloud server pears-k7c2d-z9v4f: error during placement (resource_unavailable, 5b1e07c9d2a84f36b0c47e19a6d3f280)\n \
      \ * NodeHealthy: Waiting for HCloudMachine to report spec.providerID"
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
  - type: MachinesUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  - type: ScalingUp
    status: 'False'
    reason: NotScalingUp
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
    message: ''
  - type: ScalingDown
    status: 'False'
    reason: NotScalingDown
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  - type: Remediating
    status: 'False'
    reason: NotRemediating
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 2
    message: ''
  observedGeneration: 2
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pears-k7c2d-b5n8q
  namespace: farm
  uid: 164f3ded-3559-5df8-b375-22784bffb6e1
  creationTimestamp: '2026-10-05T12:10:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineSet
    name: pears-k7c2d
    uid: b1318c9c-4574-587f-add2-be5a4fa6aa71
    controller: true
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: KubeadmConfig
      name: pears-k7c2d-b5n8q
    dataSecretName: pears-k7c2d-b5n8q
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HCloudMachine
    name: pears-k7c2d-b5n8q
  providerID: hcloud://71000101
status:
  phase: Running
  nodeRef:
    name: pears-k7c2d-b5n8q
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  conditions:
  - type: Available
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 3
    message: ''
  - type: Ready
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 3
    message: ''
  - type: UpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 3
    message: ''
  - type: BootstrapConfigReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 3
    message: ''
  - type: InfrastructureReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:12:00Z'
    observedGeneration: 3
    message: ''
  - type: NodeHealthy
    status: 'True'
    reason: NodeHealthy
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 3
    message: ''
  - type: NodeReady
    status: 'True'
    reason: NodeReady
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 3
    message: ''
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 3
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 3
    message: ''
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HCloudMachine
metadata:
  name: pears-k7c2d-b5n8q
  namespace: farm
  uid: b4743782-11d5-51f9-a67f-abf57653b052
  creationTimestamp: '2026-10-05T12:10:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    cluster.x-k8s.io/cloned-from-name: pears
    cluster.x-k8s.io/cloned-from-groupkind: HCloudMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - hcloudmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: pears-k7c2d-b5n8q
    uid: 164f3ded-3559-5df8-b375-22784bffb6e1
    controller: true
spec:
  providerID: hcloud://71000101
  type: cax21
status:
  ready: true
  instanceState: running
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: HCloudTokenAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: ServerCreateSucceeded
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: ServerAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata:
  name: pears-k7c2d-b5n8q
  namespace: farm
  uid: 4d5cfb12-ef23-5243-9712-7c46d09f5096
  creationTimestamp: '2026-10-05T12:10:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: pears-k7c2d-b5n8q
    uid: 164f3ded-3559-5df8-b375-22784bffb6e1
    controller: true
spec: {}
status:
  dataSecretName: pears-k7c2d-b5n8q
  initialization:
    dataSecretCreated: true
  conditions:
  - type: Ready
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 1
    message: ''
  - type: DataSecretAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 1
    message: ''
  - type: CertificatesAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 1
    message: ''
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pears-k7c2d-x2r6t
  namespace: farm
  uid: 99e4314c-99c0-59df-8d56-f6bdfc02ff62
  creationTimestamp: '2026-10-05T12:10:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineSet
    name: pears-k7c2d
    uid: b1318c9c-4574-587f-add2-be5a4fa6aa71
    controller: true
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: KubeadmConfig
      name: pears-k7c2d-x2r6t
    dataSecretName: pears-k7c2d-x2r6t
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HCloudMachine
    name: pears-k7c2d-x2r6t
  providerID: hcloud://71000102
status:
  phase: Running
  nodeRef:
    name: pears-k7c2d-x2r6t
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  conditions:
  - type: Available
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 3
    message: ''
  - type: Ready
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 3
    message: ''
  - type: UpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 3
    message: ''
  - type: BootstrapConfigReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 3
    message: ''
  - type: InfrastructureReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:12:00Z'
    observedGeneration: 3
    message: ''
  - type: NodeHealthy
    status: 'True'
    reason: NodeHealthy
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 3
    message: ''
  - type: NodeReady
    status: 'True'
    reason: NodeReady
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 3
    message: ''
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 3
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 3
    message: ''
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HCloudMachine
metadata:
  name: pears-k7c2d-x2r6t
  namespace: farm
  uid: da637d95-c01b-5377-b39e-ed0eec14a3b7
  creationTimestamp: '2026-10-05T12:10:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    cluster.x-k8s.io/cloned-from-name: pears
    cluster.x-k8s.io/cloned-from-groupkind: HCloudMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - hcloudmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: pears-k7c2d-x2r6t
    uid: 99e4314c-99c0-59df-8d56-f6bdfc02ff62
    controller: true
spec:
  providerID: hcloud://71000102
  type: cax21
status:
  ready: true
  instanceState: running
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: HCloudTokenAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: ServerCreateSucceeded
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: ServerAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata:
  name: pears-k7c2d-x2r6t
  namespace: farm
  uid: 1ac25413-64d7-5d14-a0d0-b4b78698e768
  creationTimestamp: '2026-10-05T12:10:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: pears-k7c2d-x2r6t
    uid: 99e4314c-99c0-59df-8d56-f6bdfc02ff62
    controller: true
spec: {}
status:
  dataSecretName: pears-k7c2d-x2r6t
  initialization:
    dataSecretCreated: true
  conditions:
  - type: Ready
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 1
    message: ''
  - type: DataSecretAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 1
    message: ''
  - type: CertificatesAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:10:00Z'
    observedGeneration: 1
    message: ''
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pears-k7c2d-z9v4f
  namespace: farm
  uid: e322eeee-92ad-538d-b8d6-157723064b1e
  creationTimestamp: '2026-11-04T11:12:00Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineSet
    name: pears-k7c2d
    uid: b1318c9c-4574-587f-add2-be5a4fa6aa71
    controller: true
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: KubeadmConfig
      name: pears-k7c2d-z9v4f
    dataSecretName: pears-k7c2d-z9v4f
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: HCloudMachine
    name: pears-k7c2d-z9v4f
status:
  phase: Provisioning
  initialization:
    bootstrapDataSecretCreated: true
  conditions:
  - type: Available
    status: 'False'
    reason: NotReady
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
    message: ''
  - type: Ready
    status: 'False'
    reason: NotReady
    message: '* InfrastructureReady: failed to create HCloud server pears-k7c2d-z9v4f: error during placement (resource_unavailable, 5b1e07c9d2a84f36b0c47e19a6d3f280)

      * NodeHealthy: Waiting for HCloudMachine to report spec.providerID'
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
  - type: UpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
    message: ''
  - type: BootstrapConfigReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
    message: ''
  - type: InfrastructureReady
    status: 'False'
    reason: ServerCreateFailedReason
    message: 'failed to create HCloud server pears-k7c2d-z9v4f: error during placement (resource_unavailable, 5b1e07c9d2a84f36b0c47e19a6d3f280)'
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
  - type: NodeHealthy
    status: Unknown
    reason: InspectionFailed
    message: Waiting for HCloudMachine to report spec.providerID
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
  - type: NodeReady
    status: Unknown
    reason: InspectionFailed
    message: Waiting for HCloudMachine to report spec.providerID
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 2
    message: ''
  observedGeneration: 2
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HCloudMachine
metadata:
  name: pears-k7c2d-z9v4f
  namespace: farm
  uid: 93a299d4-3327-5b23-a05d-c89f570ca514
  creationTimestamp: '2026-11-04T11:12:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    cluster.x-k8s.io/cloned-from-name: pears
    cluster.x-k8s.io/cloned-from-groupkind: HCloudMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - hcloudmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: pears-k7c2d-z9v4f
    uid: e322eeee-92ad-538d-b8d6-157723064b1e
    controller: true
spec:
  type: cax21
status:
  ready: false
  conditions:
  - type: Ready
    status: 'False'
    severity: Warning
    reason: ServerCreateFailedReason
    message: 'failed to create HCloud server pears-k7c2d-z9v4f: error during placement (resource_unavailable, 5b1e07c9d2a84f36b0c47e19a6d3f280)'
    lastTransitionTime: '2026-11-04T11:12:00Z'
  - type: ServerCreateSucceeded
    status: 'False'
    severity: Warning
    reason: ServerCreateFailedReason
    message: 'failed to create HCloud server pears-k7c2d-z9v4f: error during placement (resource_unavailable, 5b1e07c9d2a84f36b0c47e19a6d3f280)'
    lastTransitionTime: '2026-11-04T11:12:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-11-04T11:12:00Z'
  - type: HCloudTokenAvailable
    status: 'True'
    lastTransitionTime: '2026-11-04T11:12:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata:
  name: pears-k7c2d-z9v4f
  namespace: farm
  uid: b6062065-12f3-56a0-ac56-b800e3cc788d
  creationTimestamp: '2026-11-04T11:12:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: pears-k7c2d-z9v4f
    uid: e322eeee-92ad-538d-b8d6-157723064b1e
    controller: true
spec: {}
status:
  dataSecretName: pears-k7c2d-z9v4f
  initialization:
    dataSecretCreated: true
  conditions:
  - type: Ready
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 1
    message: ''
  - type: DataSecretAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 1
    message: ''
  - type: CertificatesAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-11-04T11:12:00Z'
    observedGeneration: 1
    message: ''
  observedGeneration: 1
---
apiVersion: v1
kind: Event
metadata:
  name: pears-k7c2d-z9v4f.d2f1d77fce94528f
  namespace: farm
  creationTimestamp: '2026-11-04T11:58:00Z'
type: Warning
reason: FailedCreateHCloudServer
message: 'failed to create HCloud server pears-k7c2d-z9v4f: error during placement (resource_unavailable, 5b1e07c9d2a84f36b0c47e19a6d3f280)'
count: 1
firstTimestamp: '2026-11-04T11:58:00Z'
lastTimestamp: '2026-11-04T11:58:00Z'
involvedObject:
  apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: HCloudMachine
  name: pears-k7c2d-z9v4f
  namespace: farm
  uid: 93a299d4-3327-5b23-a05d-c89f570ca514
