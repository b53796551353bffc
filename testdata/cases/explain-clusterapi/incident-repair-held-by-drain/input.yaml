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
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    name: orchard-cp
    namespace: farm
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
    kind: OpenStackCluster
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
  phase: Provisioned
  observedGeneration: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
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
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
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
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
    controller: true
spec:
  replicas: 1
  version: v1.24.3
  kubeadmConfigSpec: {}
  machineTemplate:
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
      kind: OpenStackMachineTemplate
      name: orchard-cp
      namespace: farm
status:
  replicas: 1
  readyReplicas: 1
  version: v1.24.3
  initialized: true
  ready: true
  updatedReplicas: 1
  unavailableReplicas: 0
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: Available
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: CertificatesAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: ControlPlaneComponentsHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: EtcdClusterHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: MachinesCreated
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: MachinesReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: Resized
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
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
  - apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    name: orchard-cp
    uid: af6bfa81-a634-534a-8259-cd097edee957
    controller: true
spec:
  clusterName: orchard
  version: v1.24.3
  bootstrap:
    configRef:
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      name: orchard-cp-h4w9z
      namespace: farm
    dataSecretName: orchard-cp-h4w9z
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
    kind: OpenStackMachine
    name: orchard-cp-h4w9z
    namespace: farm
  providerID: openstack:///9d2f6c10-55be-4a07-b1c3-000000000000
status:
  phase: Running
  nodeRef:
    apiVersion: v1
    kind: Node
    name: orchard-cp-h4w9z
  bootstrapReady: true
  infrastructureReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:02:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:06:00Z'
  - type: APIServerPodHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: ControllerManagerPodHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: SchedulerPodHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: EtcdPodHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: EtcdMemberHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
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
  annotations:
    cluster.x-k8s.io/cloned-from-name: orchard-cp
    cluster.x-k8s.io/cloned-from-groupkind: OpenStackMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - openstackmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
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
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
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
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: orchard-cp-h4w9z
    uid: cad1a8c6-eceb-5ce1-9e1f-faabd65aba41
    controller: true
spec: {}
status:
  dataSecretName: orchard-cp-h4w9z
  ready: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:02:00Z'
  - type: CertificatesAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:02:00Z'
  - type: DataSecretAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:02:00Z'
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: pears
  namespace: farm
  uid: 2ffff211-9009-5524-997b-fbd6b3e11bea
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  annotations:
    machinedeployment.clusters.x-k8s.io/revision: '1'
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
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
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: orchard
        cluster.x-k8s.io/deployment-name: pears
    spec:
      clusterName: orchard
      version: v1.24.3
      bootstrap:
        configRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
          kind: KubeadmConfigTemplate
          name: pears
          namespace: farm
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
        kind: OpenStackMachineTemplate
        name: pears
        namespace: farm
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
status:
  replicas: 2
  readyReplicas: 1
  availableReplicas: 1
  updatedReplicas: 2
  unavailableReplicas: 1
  phase: ScalingUp
  conditions:
  - type: Ready
    status: 'False'
    severity: Warning
    reason: WaitingForAvailableMachines
    message: Minimum availability requires 2 replicas, current 1 available
    lastTransitionTime: '2026-11-04T11:00:00Z'
  - type: Available
    status: 'False'
    severity: Warning
    reason: WaitingForAvailableMachines
    message: Minimum availability requires 2 replicas, current 1 available
    lastTransitionTime: '2026-11-04T11:00:00Z'
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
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
    machine-template-hash: 2871940563-k7c2d
  annotations:
    machinedeployment.clusters.x-k8s.io/revision: '1'
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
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
      machine-template-hash: 2871940563-k7c2d
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: orchard
        cluster.x-k8s.io/deployment-name: pears
        machine-template-hash: 2871940563-k7c2d
    spec:
      clusterName: orchard
      version: v1.24.3
      bootstrap:
        configRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
          kind: KubeadmConfigTemplate
          name: pears
          namespace: farm
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
        kind: OpenStackMachineTemplate
        name: pears
        namespace: farm
status:
  replicas: 2
  readyReplicas: 1
  availableReplicas: 1
  fullyLabeledReplicas: 2
  conditions:
  - type: Ready
    status: 'False'
    severity: Warning
    reason: UnhealthyNode @ Machine/pears-k7c2d-x2r6t
    message: Condition Ready on node is reporting status Unknown for more than 5m0s
    lastTransitionTime: '2026-11-04T11:05:00Z'
  - type: MachinesReady
    status: 'False'
    severity: Warning
    reason: UnhealthyNode @ Machine/pears-k7c2d-x2r6t
    message: Condition Ready on node is reporting status Unknown for more than 5m0s
    lastTransitionTime: '2026-11-04T11:05:00Z'
  - type: MachinesCreated
    status: 'True'
    lastTransitionTime: '2026-10-05T12:10:00Z'
  - type: Resized
    status: 'True'
    lastTransitionTime: '2026-10-05T12:14:00Z'
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-k7c2d-b5n8q
  namespace: farm
  uid: 164f3ded-3559-5df8-b375-22784bffb6e1
  creationTimestamp: '2026-11-04T11:07:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachineSet
    name: pears-k7c2d
    uid: b1318c9c-4574-587f-add2-be5a4fa6aa71
    controller: true
spec:
  clusterName: orchard
  version: v1.24.3
  bootstrap:
    configRef:
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      name: pears-k7c2d-b5n8q
      namespace: farm
    dataSecretName: pears-k7c2d-b5n8q
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
    kind: OpenStackMachine
    name: pears-k7c2d-b5n8q
    namespace: farm
  providerID: openstack:///9d2f6c10-55be-4a07-b1c3-000000000001
status:
  phase: Running
  nodeRef:
    apiVersion: v1
    kind: Node
    name: pears-k7c2d-b5n8q
  bootstrapReady: true
  infrastructureReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-11-04T11:09:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-11-04T11:09:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-11-04T11:07:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-11-04T11:11:00Z'
  - type: HealthCheckSucceeded
    status: 'True'
    lastTransitionTime: '2026-11-04T11:11:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
kind: OpenStackMachine
metadata:
  name: pears-k7c2d-b5n8q
  namespace: farm
  uid: 08f4ea46-6a2d-5094-b07e-208f958f40e0
  creationTimestamp: '2026-11-04T11:07:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    cluster.x-k8s.io/cloned-from-name: pears
    cluster.x-k8s.io/cloned-from-groupkind: OpenStackMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - openstackmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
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
    lastTransitionTime: '2026-11-04T11:09:00Z'
  - type: InstanceReady
    status: 'True'
    lastTransitionTime: '2026-11-04T11:09:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfig
metadata:
  name: pears-k7c2d-b5n8q
  namespace: farm
  uid: 4d5cfb12-ef23-5243-9712-7c46d09f5096
  creationTimestamp: '2026-11-04T11:07:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-k7c2d-b5n8q
    uid: 164f3ded-3559-5df8-b375-22784bffb6e1
    controller: true
spec: {}
status:
  dataSecretName: pears-k7c2d-b5n8q
  ready: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-11-04T11:07:00Z'
  - type: CertificatesAvailable
    status: 'True'
    lastTransitionTime: '2026-11-04T11:07:00Z'
  - type: DataSecretAvailable
    status: 'True'
    lastTransitionTime: '2026-11-04T11:07:00Z'
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-k7c2d-x2r6t
  namespace: farm
  uid: 99e4314c-99c0-59df-8d56-f6bdfc02ff62
  creationTimestamp: '2026-10-05T12:10:00Z'
  generation: 3
  deletionTimestamp: '2026-11-04T11:05:00Z'
  deletionGracePeriodSeconds: 0
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachineSet
    name: pears-k7c2d
    uid: b1318c9c-4574-587f-add2-be5a4fa6aa71
    controller: true
spec:
  clusterName: orchard
  version: v1.24.3
  bootstrap:
    configRef:
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      name: pears-k7c2d-x2r6t
      namespace: farm
    dataSecretName: pears-k7c2d-x2r6t
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
    kind: OpenStackMachine
    name: pears-k7c2d-x2r6t
    namespace: farm
  providerID: openstack:///9d2f6c10-55be-4a07-b1c3-000000000002
status:
  phase: Deleting
  nodeRef:
    apiVersion: v1
    kind: Node
    name: pears-k7c2d-x2r6t
  bootstrapReady: true
  infrastructureReady: true
  conditions:
  - type: Ready
    status: 'False'
    severity: Warning
    reason: UnhealthyNode
    message: Condition Ready on node is reporting status Unknown for more than 5m0s
    lastTransitionTime: '2026-11-04T11:05:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:10:00Z'
  - type: NodeHealthy
    status: Unknown
    reason: NodeConditionsFailed
    message: 'Node condition MemoryPressure is Unknown. Node condition DiskPressure is Unknown. Node condition PIDPressure is Unknown. Node condition Ready is Unknown. '
    lastTransitionTime: '2026-11-04T11:00:00Z'
  - type: HealthCheckSucceeded
    status: 'False'
    severity: Warning
    reason: UnhealthyNode
    message: Condition Ready on node is reporting status Unknown for more than 5m0s
    lastTransitionTime: '2026-11-04T11:05:00Z'
  - type: DrainingSucceeded
    status: 'False'
    severity: Info
    reason: Draining
    message: Draining the node before deletion
    lastTransitionTime: '2026-11-04T11:05:00Z'
  - type: OwnerRemediated
    status: 'True'
    lastTransitionTime: '2026-11-04T11:05:00Z'
  - type: PreDrainDeleteHookSucceeded
    status: 'True'
    lastTransitionTime: '2026-11-04T11:05:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha5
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
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    cluster.x-k8s.io/cloned-from-name: pears
    cluster.x-k8s.io/cloned-from-groupkind: OpenStackMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - openstackmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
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
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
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
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-k7c2d-x2r6t
    uid: 99e4314c-99c0-59df-8d56-f6bdfc02ff62
    controller: true
spec: {}
status:
  dataSecretName: pears-k7c2d-x2r6t
  ready: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:10:00Z'
  - type: CertificatesAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:10:00Z'
  - type: DataSecretAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:10:00Z'
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineHealthCheck
metadata:
  name: pears
  namespace: farm
  uid: 4177e1f2-42b9-5478-94b3-a904bb8dd29f
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
spec:
  clusterName: orchard
  maxUnhealthy: 100%
  nodeStartupTimeout: 10m0s
  selector:
    matchLabels:
      cluster.x-k8s.io/deployment-name: pears
  unhealthyConditions:
  - type: Ready
    status: Unknown
    timeout: 5m0s
  - type: Ready
    status: 'False'
    timeout: 5m0s
status:
  expectedMachines: 2
  currentHealthy: 1
  remediationsAllowed: 1
  targets:
  - pears-k7c2d-b5n8q
  - pears-k7c2d-x2r6t
  conditions:
  - type: RemediationAllowed
    status: 'True'
    lastTransitionTime: '2026-10-05T12:00:00Z'
  observedGeneration: 1
