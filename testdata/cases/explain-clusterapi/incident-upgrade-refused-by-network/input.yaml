apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: orchard
  namespace: farm
  uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 4
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    topology.cluster.x-k8s.io/owned: ''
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
    kind: OpenStackCluster
    name: orchard
  topology:
    classRef:
      name: grove-v2
    version: v1.33.4
    controlPlane:
      replicas: 1
    workers:
      machineDeployments:
      - class: worker
        name: pears
        replicas: 2
status:
  initialization:
    infrastructureProvisioned: true
    controlPlaneInitialized: true
  conditions:
  - type: Available
    status: 'False'
    reason: NotAvailable
    message: '* TopologyReconciled: error reconciling the Cluster topology: failed to create patch helper for OpenStackCluster farm/orchard: server side apply dry-run failed for modified object: admission
      webhook "validation.openstackcluster.infrastructure.cluster.x-k8s.io" denied the request: OpenStackCluster.infrastructure.cluster.x-k8s.io "orchard" is invalid: spec: Forbidden: cannot be modified'
    lastTransitionTime: '2026-11-04T10:25:00Z'
    observedGeneration: 4
  - type: RemoteConnectionProbe
    status: 'True'
    reason: ProbeSucceeded
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: InfrastructureReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: ControlPlaneInitialized
    status: 'True'
    reason: Initialized
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: ControlPlaneAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: WorkersAvailable
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: ControlPlaneMachinesReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: WorkerMachinesReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: ControlPlaneMachinesUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: WorkerMachinesUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: RollingOut
    status: 'False'
    reason: NotRollingOut
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: Remediating
    status: 'False'
    reason: NotRemediating
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: ScalingUp
    status: 'False'
    reason: NotScalingUp
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: ScalingDown
    status: 'False'
    reason: NotScalingDown
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 4
    message: ''
  - type: TopologyReconciled
    status: 'False'
    reason: ReconcileFailed
    message: 'error reconciling the Cluster topology: failed to create patch helper for OpenStackCluster farm/orchard: server side apply dry-run failed for modified object: admission webhook "validation.openstackcluster.infrastructure.cluster.x-k8s.io"
      denied the request: OpenStackCluster.infrastructure.cluster.x-k8s.io "orchard" is invalid: spec: Forbidden: cannot be modified'
    lastTransitionTime: '2026-11-04T10:25:00Z'
    observedGeneration: 4
  phase: Provisioned
  observedGeneration: 4
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: OpenStackCluster
metadata:
  name: orchard
  namespace: farm
  uid: e75b2bd1-9fff-5a2f-89be-20580ed452ff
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
  network:
    filter:
      name: orchard-net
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
    topology.cluster.x-k8s.io/owned: ''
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
  version: v1.32.8
  kubeadmConfigSpec: {}
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: OpenStackMachineTemplate
        name: orchard-cp
status:
  replicas: 1
  readyReplicas: 1
  version: v1.32.8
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
    topology.cluster.x-k8s.io/owned: ''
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
  version: v1.32.8
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: KubeadmConfig
      name: orchard-cp-h4w9z
    dataSecretName: orchard-cp-h4w9z
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: OpenStackMachine
    name: orchard-cp-h4w9z
  providerID: openstack:///9d2f6c10-55be-4a07-b1c3-000000000000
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
kind: OpenStackMachine
metadata:
  name: orchard-cp-h4w9z
  namespace: farm
  uid: a5b9d9b3-0ab5-5946-a455-81346fce3c33
  creationTimestamp: '2026-10-05T12:02:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
    topology.cluster.x-k8s.io/owned: ''
  annotations:
    cluster.x-k8s.io/cloned-from-name: orchard-cp
    cluster.x-k8s.io/cloned-from-groupkind: OpenStackMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - openstackmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: orchard-cp-h4w9z
    uid: cad1a8c6-eceb-5ce1-9e1f-faabd65aba41
    controller: true
spec:
  providerID: openstack:///9d2f6c10-55be-4a07-b1c3-000000000000
status:
  ready: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: InstanceReady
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
    topology.cluster.x-k8s.io/owned: ''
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
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    topology.cluster.x-k8s.io/owned: ''
    topology.cluster.x-k8s.io/deployment-name: pears
  annotations:
    machinedeployment.clusters.x-k8s.io/revision: '1'
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
spec:
  clusterName: orchard
  replicas: 2
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: orchard
      cluster.x-k8s.io/deployment-name: pears
      topology.cluster.x-k8s.io/owned: ''
      topology.cluster.x-k8s.io/deployment-name: pears
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: orchard
        cluster.x-k8s.io/deployment-name: pears
        topology.cluster.x-k8s.io/owned: ''
        topology.cluster.x-k8s.io/deployment-name: pears
    spec:
      clusterName: orchard
      version: v1.32.8
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: pears
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: OpenStackMachineTemplate
        name: pears
  rollout:
    strategy:
      type: RollingUpdate
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
status:
  replicas: 2
  readyReplicas: 2
  availableReplicas: 2
  upToDateReplicas: 2
  phase: Running
  conditions:
  - type: Available
    status: 'True'
    reason: Available
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: RollingOut
    status: 'False'
    reason: NotRollingOut
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: MachinesReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: MachinesUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: ScalingUp
    status: 'False'
    reason: NotScalingUp
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: ScalingDown
    status: 'False'
    reason: NotScalingDown
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: Remediating
    status: 'False'
    reason: NotRemediating
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: pears-k7c2d
  namespace: farm
  uid: b1318c9c-4574-587f-add2-be5a4fa6aa71
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    topology.cluster.x-k8s.io/owned: ''
    topology.cluster.x-k8s.io/deployment-name: pears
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
  replicas: 2
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: orchard
      cluster.x-k8s.io/deployment-name: pears
      topology.cluster.x-k8s.io/owned: ''
      topology.cluster.x-k8s.io/deployment-name: pears
      machine-template-hash: 2871940563-k7c2d
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: orchard
        cluster.x-k8s.io/deployment-name: pears
        topology.cluster.x-k8s.io/owned: ''
        topology.cluster.x-k8s.io/deployment-name: pears
        machine-template-hash: 2871940563-k7c2d
    spec:
      clusterName: orchard
      version: v1.32.8
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: pears
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: OpenStackMachineTemplate
        name: pears
status:
  replicas: 2
  readyReplicas: 2
  availableReplicas: 2
  upToDateReplicas: 2
  conditions:
  - type: MachinesReady
    status: 'True'
    reason: Ready
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: MachinesUpToDate
    status: 'True'
    reason: UpToDate
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: ScalingUp
    status: 'False'
    reason: NotScalingUp
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: ScalingDown
    status: 'False'
    reason: NotScalingDown
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: Remediating
    status: 'False'
    reason: NotRemediating
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: Paused
    status: 'False'
    reason: NotPaused
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  - type: Deleting
    status: 'False'
    reason: NotDeleting
    lastTransitionTime: '2026-10-05T12:14:00Z'
    observedGeneration: 1
    message: ''
  observedGeneration: 1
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
    topology.cluster.x-k8s.io/owned: ''
    topology.cluster.x-k8s.io/deployment-name: pears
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
  version: v1.32.8
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: KubeadmConfig
      name: pears-k7c2d-b5n8q
    dataSecretName: pears-k7c2d-b5n8q
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: OpenStackMachine
    name: pears-k7c2d-b5n8q
  providerID: openstack:///9d2f6c10-55be-4a07-b1c3-000000000001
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
kind: OpenStackMachine
metadata:
  name: pears-k7c2d-b5n8q
  namespace: farm
  uid: 08f4ea46-6a2d-5094-b07e-208f958f40e0
  creationTimestamp: '2026-10-05T12:10:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    topology.cluster.x-k8s.io/owned: ''
    topology.cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    cluster.x-k8s.io/cloned-from-name: pears
    cluster.x-k8s.io/cloned-from-groupkind: OpenStackMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - openstackmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: pears-k7c2d-b5n8q
    uid: 164f3ded-3559-5df8-b375-22784bffb6e1
    controller: true
spec:
  providerID: openstack:///9d2f6c10-55be-4a07-b1c3-000000000001
status:
  ready: true
  instanceState: ACTIVE
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: InstanceReady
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
    topology.cluster.x-k8s.io/owned: ''
    topology.cluster.x-k8s.io/deployment-name: pears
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
    topology.cluster.x-k8s.io/owned: ''
    topology.cluster.x-k8s.io/deployment-name: pears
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
  version: v1.32.8
  bootstrap:
    configRef:
      apiGroup: bootstrap.cluster.x-k8s.io
      kind: KubeadmConfig
      name: pears-k7c2d-x2r6t
    dataSecretName: pears-k7c2d-x2r6t
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: OpenStackMachine
    name: pears-k7c2d-x2r6t
  providerID: openstack:///9d2f6c10-55be-4a07-b1c3-000000000002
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
kind: OpenStackMachine
metadata:
  name: pears-k7c2d-x2r6t
  namespace: farm
  uid: e1c752ff-ad36-5ca4-bfb0-3346194f100b
  creationTimestamp: '2026-10-05T12:10:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    topology.cluster.x-k8s.io/owned: ''
    topology.cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    cluster.x-k8s.io/cloned-from-name: pears
    cluster.x-k8s.io/cloned-from-groupkind: OpenStackMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - openstackmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Machine
    name: pears-k7c2d-x2r6t
    uid: 99e4314c-99c0-59df-8d56-f6bdfc02ff62
    controller: true
spec:
  providerID: openstack:///9d2f6c10-55be-4a07-b1c3-000000000002
status:
  ready: true
  instanceState: ACTIVE
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: InstanceReady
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
    topology.cluster.x-k8s.io/owned: ''
    topology.cluster.x-k8s.io/deployment-name: pears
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
