apiVersion: v1
kind: List
items:
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Cluster
  metadata:
    name: elm
    uid: Cluster-elm
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
  spec:
    controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: elm-cp}
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSCluster, name: elm}
  status:
    phase: Provisioned
    observedGeneration: 1
    infrastructureReady: true
    controlPlaneReady: true
    conditions:
    - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: ControlPlaneReady, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: ControlPlaneInitialized, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSCluster
  metadata:
    name: elm
    uid: AWSCluster-elm
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, name: elm, uid: Cluster-elm, controller: true}
  spec: {}
  status: {ready: true}
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSMachineTemplate
  metadata:
    name: elm-1
    uid: AWSMachineTemplate-elm-1
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
  spec:
    template:
      spec: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfigTemplate
  metadata:
    name: elm-1
    uid: KubeadmConfigTemplate-elm-1
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
  spec:
    template:
      spec: {}
- apiVersion: controlplane.cluster.x-k8s.io/v1beta1
  kind: KubeadmControlPlane
  metadata:
    name: elm-cp
    uid: KubeadmControlPlane-elm-cp
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, name: elm, uid: Cluster-elm, controller: true}
  spec:
    version: v1.33.1
    replicas: 1
    machineTemplate:
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: elm-1}
  status:
    ready: true
    initialized: true
    version: v1.33.1
    conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    observedGeneration: 1
    replicas: 1
    updatedReplicas: 1
    readyReplicas: 1
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Machine
  metadata:
    name: elm-cp-a
    uid: Machine-elm-cp-a
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm, cluster.x-k8s.io/control-plane: ''}
    finalizers: [machine.cluster.x-k8s.io]
    namespace: fleet
    ownerReferences:
    - {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: elm-cp, uid: KubeadmControlPlane-elm-cp, controller: true}
  spec:
    clusterName: elm
    version: v1.33.1
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: elm-cp-a}
    bootstrap:
      configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfig, name: elm-cp-a}
      dataSecretName: elm-cp-a
    providerID: aws://elm-cp-a
  status:
    observedGeneration: 1
    bootstrapReady: true
    infrastructureReady: true
    phase: Running
    conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    addresses:
    - {type: InternalDNS, address: elm-cp-a}
    nodeRef: {kind: Node, name: elm-cp-a}
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSMachine
  metadata:
    name: elm-cp-a
    uid: AWSMachine-elm-cp-a
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: elm-cp-a, uid: Machine-elm-cp-a, controller: true}
  spec: {providerID: 'aws://elm-cp-a'}
  status:
    ready: true
    conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: elm-cp-a
    uid: KubeadmConfig-elm-cp-a
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: elm-cp-a, uid: Machine-elm-cp-a, controller: true}
  spec: {}
  status:
    ready: true
    conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: DataSecretAvailable, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineDeployment
  metadata:
    name: elm-md
    uid: MachineDeployment-elm-md
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, name: elm, uid: Cluster-elm, controller: true}
  spec:
    clusterName: elm
    replicas: 1
    template:
      spec:
        clusterName: elm
        version: v1.33.1
        infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: elm-1}
        bootstrap:
          configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: elm-1}
    strategy:
      type: RollingUpdate
      rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  status:
    observedGeneration: 1
    replicas: 2
    readyReplicas: 1
    availableReplicas: 1
    updatedReplicas: 1
    conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: Available, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineSet
  metadata:
    name: elm-md-s
    uid: MachineSet-elm-md-s
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm, cluster.x-k8s.io/deployment-name: elm-md}
    annotations: {machinedeployment.clusters.x-k8s.io/revision: '1'}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, name: elm-md, uid: MachineDeployment-elm-md, controller: true}
  spec:
    clusterName: elm
    replicas: 1
    template:
      spec:
        clusterName: elm
        version: v1.33.0
        infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: elm-1}
        bootstrap:
          configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: elm-1}
  status:
    observedGeneration: 1
    replicas: 1
    readyReplicas: 1
    availableReplicas: 1
    conditions: []
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Machine
  metadata:
    name: elm-md-s-a
    uid: Machine-elm-md-s-a
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm, cluster.x-k8s.io/deployment-name: elm-md}
    finalizers: [machine.cluster.x-k8s.io]
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: elm-md-s, uid: MachineSet-elm-md-s, controller: true}
  spec:
    clusterName: elm
    version: v1.33.0
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: elm-md-s-a}
    bootstrap:
      configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfig, name: elm-md-s-a}
      dataSecretName: elm-md-s-a
    providerID: aws://elm-md-s-a
  status:
    observedGeneration: 1
    bootstrapReady: true
    infrastructureReady: true
    phase: Running
    conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    addresses:
    - {type: InternalDNS, address: elm-md-s-a}
    nodeRef: {kind: Node, name: elm-md-s-a}
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSMachine
  metadata:
    name: elm-md-s-a
    uid: AWSMachine-elm-md-s-a
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: elm-md-s-a, uid: Machine-elm-md-s-a, controller: true}
  spec: {providerID: 'aws://elm-md-s-a'}
  status:
    ready: true
    conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: elm-md-s-a
    uid: KubeadmConfig-elm-md-s-a
    generation: 1
    creationTimestamp: '2026-11-01T12:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: elm-md-s-a, uid: Machine-elm-md-s-a, controller: true}
  spec: {}
  status:
    ready: true
    conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
    - {type: DataSecretAvailable, status: 'True', lastTransitionTime: '2026-11-01T12:00:00Z'}
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineSet
  metadata:
    name: elm-md-n
    uid: MachineSet-elm-md-n
    generation: 1
    creationTimestamp: '2026-12-10T11:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm, cluster.x-k8s.io/deployment-name: elm-md}
    annotations: {machinedeployment.clusters.x-k8s.io/revision: '2'}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, name: elm-md, uid: MachineDeployment-elm-md, controller: true}
  spec:
    clusterName: elm
    replicas: 1
    template:
      spec:
        clusterName: elm
        version: v1.33.1
        infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: elm-1}
        bootstrap:
          configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: elm-1}
  status:
    observedGeneration: 1
    replicas: 1
    readyReplicas: 0
    availableReplicas: 0
    conditions: []
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Machine
  metadata:
    name: elm-md-n-a
    uid: Machine-elm-md-n-a
    generation: 1
    creationTimestamp: '2026-12-10T11:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm, cluster.x-k8s.io/deployment-name: elm-md}
    finalizers: [machine.cluster.x-k8s.io]
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: elm-md-n, uid: MachineSet-elm-md-n, controller: true}
  spec:
    clusterName: elm
    version: v1.33.1
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: elm-md-n-a}
    bootstrap:
      configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfig, name: elm-md-n-a}
      dataSecretName: elm-md-n-a
  status:
    observedGeneration: 1
    bootstrapReady: true
    infrastructureReady: false
    phase: Provisioning
    conditions:
    - {type: Ready, status: 'False', lastTransitionTime: '2026-12-10T11:00:00Z', reason: InstanceProvisionFailed, severity: Error, message: 0 of 2 completed}
    - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-12-10T11:00:00Z'}
    - {type: InfrastructureReady, status: 'False', lastTransitionTime: '2026-12-10T11:00:00Z', reason: InstanceProvisionFailed, severity: Error, message: 0 of 2 completed}
    - {type: NodeHealthy, status: 'False', lastTransitionTime: '2026-12-10T11:00:00Z', reason: WaitingForNodeRef, severity: Info}
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSMachine
  metadata:
    name: elm-md-n-a
    uid: AWSMachine-elm-md-n-a
    generation: 1
    creationTimestamp: '2026-12-10T11:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: elm-md-n-a, uid: Machine-elm-md-n-a, controller: true}
  spec: {}
  status:
    ready: false
    conditions:
    - {type: Ready, status: 'False', lastTransitionTime: '2026-12-10T11:00:00Z', reason: InstanceProvisionFailed, severity: Error, message: 0 of 2 completed}
    - {type: InstanceReady, status: 'False', lastTransitionTime: '2026-12-10T11:00:00Z', reason: InstanceProvisionFailed, severity: Error, message: the server refuses marmaladequince77}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: elm-md-n-a
    uid: KubeadmConfig-elm-md-n-a
    generation: 1
    creationTimestamp: '2026-12-10T11:00:00Z'
    labels: {cluster.x-k8s.io/cluster-name: elm}
    namespace: fleet
    ownerReferences:
    - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: elm-md-n-a, uid: Machine-elm-md-n-a, controller: true}
  spec: {}
  status:
    ready: true
    conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-10T11:00:00Z'}
    - {type: DataSecretAvailable, status: 'True', lastTransitionTime: '2026-12-10T11:00:00Z'}
- apiVersion: v1
  kind: Secret
  metadata: {name: login, namespace: fleet}
  stringData: {password: marmaladequince77}
