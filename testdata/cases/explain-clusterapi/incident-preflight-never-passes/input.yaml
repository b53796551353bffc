apiVersion: v1
kind: List
items:
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Cluster
  metadata:
    name: quay
    namespace: tenants
    uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
    creationTimestamp: '2026-12-09T12:25:00Z'
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: quay
  spec:
    controlPlaneRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: AWSManagedControlPlane
      name: quay-cp
      namespace: tenants
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: AWSManagedCluster
      name: quay
      namespace: tenants
    controlPlaneEndpoint:
      host: 192.0.2.10
      port: 6443
  status:
    observedGeneration: 2
    phase: Provisioned
    infrastructureReady: true
    controlPlaneReady: true
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
    - type: ControlPlaneReady
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
    - type: ControlPlaneInitialized
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: AWSManagedCluster
  metadata:
    name: quay
    namespace: tenants
    uid: 19ea67f9-6274-54da-83af-3e3010ab50fb
    creationTimestamp: '2026-12-09T12:25:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    ready: true
- apiVersion: controlplane.cluster.x-k8s.io/v1beta2
  kind: AWSManagedControlPlane
  metadata:
    name: quay-cp
    namespace: tenants
    uid: 1eb0d840-1b98-5866-9bfa-47c6cac45813
    creationTimestamp: '2026-12-09T12:25:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    version: v1.33.5
    region: eu-north-1
  status:
    ready: true
    initialized: true
    externalManagedControlPlane: true
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
    - type: EKSControlPlaneReady
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
    - type: EKSAddonsConfigured
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
    - type: IAMAuthenticatorConfigured
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
    - type: IAMControlPlaneRolesReady
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
    - type: VpcReady
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
    - type: SubnetsReady
      status: 'True'
      lastTransitionTime: '2026-12-09T12:38:00Z'
    - type: EKSControlPlaneCreating
      status: 'False'
      lastTransitionTime: '2026-12-09T12:38:00Z'
      reason: created
      severity: Info
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineDeployment
  metadata:
    name: quay-work
    namespace: tenants
    uid: a43c5bc2-3062-505e-8b90-f8b92887409b
    creationTimestamp: '2026-12-09T12:25:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    annotations:
      machinedeployment.clusters.x-k8s.io/revision: '1'
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    clusterName: quay
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: quay
        cluster.x-k8s.io/deployment-name: quay-work
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: quay
          cluster.x-k8s.io/deployment-name: quay-work
      spec:
        clusterName: quay
        version: v1.33.5
        bootstrap:
          configRef:
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
            kind: EKSConfigTemplate
            name: quay-work
            namespace: tenants
        infrastructureRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: AWSMachineTemplate
          name: quay-work
          namespace: tenants
    strategy:
      type: RollingUpdate
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
  status:
    observedGeneration: 1
    phase: ScalingUp
    unavailableReplicas: 1
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T12:25:00Z'
      reason: WaitingForAvailableMachines
      message: Minimum availability requires 1 replicas, current 0 available
      severity: Warning
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T12:25:00Z'
      reason: WaitingForAvailableMachines
      message: Minimum availability requires 1 replicas, current 0 available
      severity: Warning
    - type: MachineSetReady
      status: 'False'
      lastTransitionTime: '2026-12-09T12:25:00Z'
      reason: PreflightCheckFailed
      message: AWSManagedControlPlane tenants/quay-cp is provisioning ("ControlPlaneIsStable" preflight check failed)
      severity: Error
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineSet
  metadata:
    name: quay-work-k8x4d
    namespace: tenants
    uid: 39c856ce-f67f-5f43-99a8-d9a30c87fe1d
    creationTimestamp: '2026-12-09T12:25:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
    annotations:
      machinedeployment.clusters.x-k8s.io/revision: '1'
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      name: quay-work
      uid: a43c5bc2-3062-505e-8b90-f8b92887409b
      controller: true
      blockOwnerDeletion: true
  spec:
    clusterName: quay
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: quay
        cluster.x-k8s.io/deployment-name: quay-work
        machine-template-hash: 2217-k8x4d
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: quay
          cluster.x-k8s.io/deployment-name: quay-work
          machine-template-hash: 2217-k8x4d
      spec:
        clusterName: quay
        version: v1.33.5
        bootstrap:
          configRef:
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
            kind: EKSConfigTemplate
            name: quay-work
            namespace: tenants
        infrastructureRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: AWSMachineTemplate
          name: quay-work
          namespace: tenants
  status:
    observedGeneration: 1
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T12:25:00Z'
      reason: PreflightCheckFailed
      message: AWSManagedControlPlane tenants/quay-cp is provisioning ("ControlPlaneIsStable" preflight check failed)
      severity: Error
    - type: MachinesCreated
      status: 'False'
      lastTransitionTime: '2026-12-09T12:25:00Z'
      reason: PreflightCheckFailed
      message: AWSManagedControlPlane tenants/quay-cp is provisioning ("ControlPlaneIsStable" preflight check failed)
      severity: Error
    - type: Resized
      status: 'False'
      lastTransitionTime: '2026-12-09T12:25:00Z'
      reason: ScalingUp
      message: Scaling up MachineSet to 1 replicas (actual 0)
      severity: Warning
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: AWSMachineTemplate
  metadata:
    name: quay-work
    namespace: tenants
    uid: ac5e9c41-fb86-5e4d-ae6a-5d8135c75c35
    creationTimestamp: '2026-12-09T12:25:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    template:
      spec: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
  kind: EKSConfigTemplate
  metadata:
    name: quay-work
    namespace: tenants
    uid: f03c90ed-f5a6-5d57-97e8-c89bce0c3b26
    creationTimestamp: '2026-12-09T12:25:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    template:
      spec: {}
