apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: orchard
  namespace: farm
  uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
  creationTimestamp: '2026-11-04T10:20:00Z'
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
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: AWSCluster
    name: orchard
    namespace: farm
status:
  infrastructureReady: true
  controlPlaneReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-11-04T10:25:00Z'
  - type: ControlPlaneInitialized
    status: 'True'
    lastTransitionTime: '2026-11-04T10:25:00Z'
  - type: ControlPlaneReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:25:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:25:00Z'
  phase: Provisioned
  observedGeneration: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  name: orchard
  namespace: farm
  uid: b12d2836-a293-5694-9ff6-c51505bb5b81
  creationTimestamp: '2026-11-04T10:20:00Z'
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
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachinePool
metadata:
  name: pears
  namespace: farm
  uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
  creationTimestamp: '2026-11-04T10:20:00Z'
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
  replicas: 1
  providerIDList:
  - aws:///us-west-2a/i-0a1b2c3d4e5f60000
  template:
    spec:
      clusterName: orchard
      version: v1.30.4
      bootstrap:
        configRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
          kind: KubeadmConfig
          name: pears
          namespace: farm
        dataSecretName: pears
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachinePool
        name: pears
        namespace: farm
status:
  phase: ScalingUp
  replicas: 1
  bootstrapReady: true
  infrastructureReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-11-04T10:32:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:32:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:32:00Z'
  - type: ReplicasReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:32:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachinePool
metadata:
  name: pears
  namespace: farm
  uid: 408de9ad-4671-5276-83ac-140ba4d7e00b
  creationTimestamp: '2026-11-04T10:20:00Z'
  generation: 1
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
status:
  ready: true
  replicas: 1
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-11-04T10:31:00Z'
  - type: ASGReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:31:00Z'
  - type: LaunchTemplateReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:31:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfig
metadata:
  name: pears
  namespace: farm
  uid: 5672ce01-8684-591f-87a1-02bb7b749eae
  creationTimestamp: '2026-11-04T10:20:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachinePool
    name: pears
    uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
    controller: true
spec: {}
status:
  ready: true
  dataSecretName: pears
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-11-04T10:30:00Z'
  - type: CertificatesAvailable
    status: 'True'
    lastTransitionTime: '2026-11-04T10:30:00Z'
  - type: DataSecretAvailable
    status: 'True'
    lastTransitionTime: '2026-11-04T10:30:00Z'
  observedGeneration: 1
