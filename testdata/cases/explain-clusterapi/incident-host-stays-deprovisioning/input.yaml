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
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: HetznerBareMetalCluster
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
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HetznerBareMetalCluster
metadata:
  name: orchard
  namespace: farm
  uid: 823513e5-b1cb-5b3f-8d34-b038f3dfaab9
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
  version: v1.28.4
  kubeadmConfigSpec: {}
  machineTemplate:
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: HetznerBareMetalMachineTemplate
      name: orchard-cp
      namespace: farm
status:
  replicas: 1
  readyReplicas: 1
  version: v1.28.4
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
  version: v1.28.4
  bootstrap:
    configRef:
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      name: orchard-cp-h4w9z
      namespace: farm
    dataSecretName: orchard-cp-h4w9z
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: HetznerBareMetalMachine
    name: orchard-cp-h4w9z
    namespace: farm
  providerID: hcloud://bm-1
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
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HetznerBareMetalMachine
metadata:
  name: orchard-cp-h4w9z
  namespace: farm
  uid: a377cb30-b502-50a8-b1bb-0511fa24702f
  creationTimestamp: '2026-10-05T12:02:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  annotations:
    cluster.x-k8s.io/cloned-from-name: orchard-cp
    cluster.x-k8s.io/cloned-from-groupkind: HetznerBareMetalMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - hetznerbaremetalmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: orchard-cp-h4w9z
    uid: cad1a8c6-eceb-5ce1-9e1f-faabd65aba41
    controller: true
spec:
  providerID: hcloud://bm-1
status:
  ready: true
  conditions:
  - type: Ready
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
  generation: 3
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
  replicas: 1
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
      version: v1.28.4
      bootstrap:
        configRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
          kind: KubeadmConfigTemplate
          name: pears
          namespace: farm
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: HetznerBareMetalMachineTemplate
        name: pears
        namespace: farm
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
status:
  replicas: 1
  readyReplicas: 1
  availableReplicas: 1
  updatedReplicas: 1
  unavailableReplicas: 0
  phase: Running
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:30:00Z'
  - type: Available
    status: 'True'
    lastTransitionTime: '2026-10-05T12:30:00Z'
  observedGeneration: 3
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-k7c2d
  namespace: farm
  uid: b1318c9c-4574-587f-add2-be5a4fa6aa71
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 3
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
  replicas: 1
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
      version: v1.28.4
      bootstrap:
        configRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
          kind: KubeadmConfigTemplate
          name: pears
          namespace: farm
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: HetznerBareMetalMachineTemplate
        name: pears
        namespace: farm
status:
  replicas: 1
  readyReplicas: 1
  availableReplicas: 1
  fullyLabeledReplicas: 1
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:30:00Z'
  - type: MachinesCreated
    status: 'True'
    lastTransitionTime: '2026-10-05T12:30:00Z'
  - type: MachinesReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:30:00Z'
  - type: Resized
    status: 'True'
    lastTransitionTime: '2026-10-05T12:30:00Z'
  observedGeneration: 3
---
apiVersion: cluster.x-k8s.io/v1beta1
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
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachineSet
    name: pears-k7c2d
    uid: b1318c9c-4574-587f-add2-be5a4fa6aa71
    controller: true
spec:
  clusterName: orchard
  version: v1.28.4
  bootstrap:
    configRef:
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      name: pears-k7c2d-b5n8q
      namespace: farm
    dataSecretName: pears-k7c2d-b5n8q
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: HetznerBareMetalMachine
    name: pears-k7c2d-b5n8q
    namespace: farm
  providerID: hcloud://bm-2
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
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:10:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:14:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HetznerBareMetalMachine
metadata:
  name: pears-k7c2d-b5n8q
  namespace: farm
  uid: 82e05110-9439-5e90-a878-fb36e0f83c5a
  creationTimestamp: '2026-10-05T12:10:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    cluster.x-k8s.io/cloned-from-name: pears
    cluster.x-k8s.io/cloned-from-groupkind: HetznerBareMetalMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - hetznerbaremetalmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-k7c2d-b5n8q
    uid: 164f3ded-3559-5df8-b375-22784bffb6e1
    controller: true
spec:
  providerID: hcloud://bm-2
status:
  ready: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:30:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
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
kind: Machine
metadata:
  name: pears-k7c2d-x2r6t
  namespace: farm
  uid: 99e4314c-99c0-59df-8d56-f6bdfc02ff62
  creationTimestamp: '2026-11-04T08:50:00Z'
  generation: 2
  deletionTimestamp: '2026-11-04T09:00:00Z'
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
  version: v1.28.4
  bootstrap:
    configRef:
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      name: pears-k7c2d-x2r6t
      namespace: farm
    dataSecretName: pears-k7c2d-x2r6t
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: HetznerBareMetalMachine
    name: pears-k7c2d-x2r6t
    namespace: farm
status:
  phase: Deleting
  bootstrapReady: true
  infrastructureReady: false
  conditions:
  - type: Ready
    status: 'False'
    severity: Info
    reason: StillProvisioning
    message: 1 of 2 completed
    lastTransitionTime: '2026-11-04T08:52:00Z'
  - type: InfrastructureReady
    status: 'False'
    severity: Info
    reason: StillProvisioning
    message: host (bm-7) is still provisioning - state "image-installing"
    lastTransitionTime: '2026-11-04T08:55:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-11-04T08:50:00Z'
  - type: NodeHealthy
    status: 'False'
    severity: Info
    reason: Deleting
    lastTransitionTime: '2026-11-04T09:00:00Z'
  - type: PreTerminateDeleteHookSucceeded
    status: 'True'
    lastTransitionTime: '2026-11-04T09:00:00Z'
  observedGeneration: 2
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HetznerBareMetalMachine
metadata:
  name: pears-k7c2d-x2r6t
  namespace: farm
  uid: 026e50e6-b9f4-5e6c-9730-0bee7d1ff04d
  creationTimestamp: '2026-11-04T08:50:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    cluster.x-k8s.io/cloned-from-name: pears
    cluster.x-k8s.io/cloned-from-groupkind: HetznerBareMetalMachineTemplate.infrastructure.cluster.x-k8s.io
    infrastructure.cluster.x-k8s.io/HetznerBareMetalHost: farm/bm-7
  finalizers:
  - hetznerbaremetalmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-k7c2d-x2r6t
    uid: 99e4314c-99c0-59df-8d56-f6bdfc02ff62
    controller: true
  deletionTimestamp: '2026-11-04T09:00:00Z'
  deletionGracePeriodSeconds: 0
spec: {}
status:
  ready: false
  conditions:
  - type: Ready
    status: 'False'
    severity: Info
    reason: StillProvisioning
    message: host (bm-7) is still provisioning - state "image-installing"
    lastTransitionTime: '2026-11-04T08:55:00Z'
  - type: HostReady
    status: 'False'
    severity: Info
    reason: StillProvisioning
    message: host (bm-7) is still provisioning - state "image-installing"
    lastTransitionTime: '2026-11-04T08:55:00Z'
  - type: HostAssociateSucceeded
    status: 'True'
    lastTransitionTime: '2026-11-04T08:50:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfig
metadata:
  name: pears-k7c2d-x2r6t
  namespace: farm
  uid: 1ac25413-64d7-5d14-a0d0-b4b78698e768
  creationTimestamp: '2026-11-04T08:50:00Z'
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
    lastTransitionTime: '2026-11-04T08:50:00Z'
  - type: CertificatesAvailable
    status: 'True'
    lastTransitionTime: '2026-11-04T08:50:00Z'
  - type: DataSecretAvailable
    status: 'True'
    lastTransitionTime: '2026-11-04T08:50:00Z'
  observedGeneration: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HetznerBareMetalHost
metadata:
  name: bm-7
  namespace: farm
  uid: ff76460b-660a-59fd-8daa-444cae615549
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
spec:
  serverID: 7
  status:
    provisioningState: deprovisioning
    conditions:
    - type: Ready
      status: 'False'
      severity: Info
      reason: StillProvisioning
      message: host (bm-7) is still provisioning - state "image-installing"
      lastTransitionTime: '2026-11-04T08:55:00Z'
    - type: ProvisionSucceeded
      status: 'False'
      severity: Info
      reason: StillProvisioning
      message: host (bm-7) is still provisioning - state "image-installing"
      lastTransitionTime: '2026-11-04T08:55:00Z'
    - type: CredentialsAvailable
      status: 'True'
      lastTransitionTime: '2026-11-04T08:50:00Z'
