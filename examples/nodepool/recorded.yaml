# Recorded from HyperShift's NodePool controller (3ee9615567) after the HostedCluster got another
# pull secret. The machines were simulated, and the Secrets carry metadata only.
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  creationTimestamp: '2026-09-20T09:00:04Z'
  generation: 2
  managedFields:
  - apiVersion: hypershift.openshift.io/v1beta1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:additionalTrustBundle: {}
        f:capabilities: {}
        f:clusterID: {}
        f:controllerAvailabilityPolicy: {}
        f:dns:
          f:baseDomain: {}
        f:etcd:
          f:managed:
            f:storage:
              f:type: {}
          f:managementType: {}
        f:infraID: {}
        f:infrastructureAvailabilityPolicy: {}
        f:issuerURL: {}
        f:networking:
          f:clusterNetwork: {}
          f:machineNetwork: {}
          f:networkType: {}
          f:serviceNetwork: {}
        f:olmCatalogPlacement: {}
        f:platform:
          f:aws:
            f:endpointAccess: {}
            f:multiArch: {}
            f:region: {}
            f:rolesRef:
              f:controlPlaneOperatorARN: {}
              f:imageRegistryARN: {}
              f:ingressARN: {}
              f:kubeCloudControllerARN: {}
              f:networkARN: {}
              f:nodePoolManagementARN: {}
              f:storageARN: {}
          f:type: {}
        f:pullSecret: {}
        f:release:
          f:image: {}
        f:services: {}
    manager: kubectl
    operation: Apply
    time: '2026-09-20T09:40:20Z'
  name: shop
  namespace: clusters
  uid: fd537c63-d5c2-4aff-916f-dc7160f4b900
spec:
  additionalTrustBundle: {name: ca}
  capabilities: {}
  clusterID: 11111111-2222-4333-8444-555555555555
  controllerAvailabilityPolicy: HighlyAvailable
  dns: {baseDomain: example.com}
  etcd:
    managed:
      storage: {type: PersistentVolume}
    managementType: Managed
  infraID: shop-x7k2p
  infrastructureAvailabilityPolicy: SingleReplica
  issuerURL: https://kubernetes.default.svc
  networking:
    clusterNetwork:
    - {cidr: 10.132.0.0/14}
    machineNetwork:
    - {cidr: 10.0.0.0/16}
    networkType: OVNKubernetes
    serviceNetwork:
    - {cidr: 172.31.0.0/16}
  olmCatalogPlacement: management
  platform:
    aws:
      endpointAccess: Public
      multiArch: false
      region: us-east-1
      rolesRef: {controlPlaneOperatorARN: 'arn:aws:iam::111122223333:role/controlPlaneOperator', imageRegistryARN: 'arn:aws:iam::111122223333:role/imageRegistry',
        ingressARN: 'arn:aws:iam::111122223333:role/ingress', kubeCloudControllerARN: 'arn:aws:iam::111122223333:role/kubeCloudController', networkARN: 'arn:aws:iam::111122223333:role/network',
        nodePoolManagementARN: 'arn:aws:iam::111122223333:role/nodePoolManagement', storageARN: 'arn:aws:iam::111122223333:role/storage'}
    type: AWS
  pullSecret: {name: pull2}
  release: {image: 'registry.example/ocp-release:4.20.9-x86_64'}
  services:
  - service: APIServer
    servicePublishingStrategy: {type: LoadBalancer}
  - service: OAuthServer
    servicePublishingStrategy: {type: Route}
  - service: Konnectivity
    servicePublishingStrategy: {type: Route}
  - service: Ignition
    servicePublishingStrategy: {type: Route}
status:
  ignitionEndpoint: ignition.example
  kubeconfig: {name: admin}
  payloadArch: AMD64
  platform:
    aws: {defaultWorkerSecurityGroupID: sg-01}
  version:
    availableUpdates: []
    desired: {image: 'registry.example/ocp-release:4.20.9-x86_64', version: 4.20.9}
    history:
    - {completionTime: '2026-09-20T09:00:04Z', image: 'registry.example/ocp-release:4.20.9-x86_64', startedTime: '2026-09-20T09:00:04Z', state: Completed, verified: false,
      version: 4.20.9}
    observedGeneration: 1
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  annotations: {hypershift.openshift.io/canonical-data-plane-images: 'true', hypershift.openshift.io/nodePoolCurrentConfig: a05a9706, hypershift.openshift.io/nodePoolCurrentConfigVersion: a4541b5f,
    hypershift.openshift.io/nodePoolPlatformMachineTemplate: workers-cad54a1b}
  creationTimestamp: '2026-09-20T09:00:04Z'
  finalizers: [hypershift.openshift.io/finalizer]
  generation: 1
  name: workers
  namespace: clusters
  ownerReferences:
  - {apiVersion: hypershift.openshift.io/v1beta1, kind: HostedCluster, name: shop, uid: fd537c63-d5c2-4aff-916f-dc7160f4b900}
  uid: ac1f47be-da87-430d-b32d-04c411db3cb5
spec:
  arch: amd64
  clusterName: shop
  config:
  - {name: motd}
  - {name: kubelet}
  management:
    autoRepair: false
    replace:
      rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
      strategy: RollingUpdate
    upgradeType: Replace
  platform:
    aws:
      instanceType: m6i.large
      subnet: {id: subnet-0a1b2c3d}
    type: AWS
  release: {image: 'registry.example/ocp-release:4.19.5-x86_64'}
  replicas: 2
status:
  conditions:
  - {lastTransitionTime: '2026-09-20T09:00:05Z', observedGeneration: 1, reason: AsExpected, status: 'False', type: AutoscalingEnabled}
  - {lastTransitionTime: '2026-09-20T09:00:05Z', observedGeneration: 1, reason: AsExpected, status: 'True', type: UpdateManagementEnabled}
  - {lastTransitionTime: '2026-09-20T09:00:05Z', message: 'Using release image: registry.example/ocp-release:4.19.5-x86_64', observedGeneration: 1, reason: AsExpected,
    status: 'True', type: ValidReleaseImage}
  - {lastTransitionTime: '2026-09-20T09:00:05Z', observedGeneration: 1, reason: AsExpected, status: 'True', type: ValidArchPlatform}
  - {lastTransitionTime: '2026-09-20T09:00:05Z', message: Reconciliation active on resource, observedGeneration: 1, reason: ReconciliationActive, status: 'True',
    type: ReconciliationActive}
  - {lastTransitionTime: '2026-09-20T09:00:05Z', message: Release image version is valid, observedGeneration: 1, reason: AsExpected, status: 'True', type: SupportedVersionSkew}
  - {lastTransitionTime: '2026-09-20T09:00:05Z', observedGeneration: 1, reason: AsExpected, status: 'True', type: ValidMachineConfig}
  - {lastTransitionTime: '2026-09-20T09:40:21Z', message: 'Updating config in progress. Target config: f8012868', observedGeneration: 1, reason: AsExpected, status: 'True',
    type: UpdatingConfig}
  - {lastTransitionTime: '2026-09-20T09:00:18Z', observedGeneration: 1, reason: AsExpected, status: 'False', type: UpdatingVersion}
  - {lastTransitionTime: '2026-09-20T09:40:23Z', message: Payload generated successfully, observedGeneration: 1, reason: AsExpected, status: 'True', type: ValidGeneratedPayload}
  - {lastTransitionTime: '2026-09-20T09:40:26Z', observedGeneration: 1, reason: AsExpected, status: 'True', type: ReachedIgnitionEndpoint}
  - {lastTransitionTime: '2026-09-20T09:00:15Z', message: All is well, observedGeneration: 1, reason: AsExpected, status: 'True', type: AllMachinesReady}
  - {lastTransitionTime: '2026-09-20T09:00:15Z', message: All is well, observedGeneration: 1, reason: AsExpected, status: 'True', type: AllNodesHealthy}
  - {lastTransitionTime: '2026-09-20T09:00:07Z', message: All is well, observedGeneration: 1, reason: AsExpected, status: 'True', type: ValidPlatformConfig}
  - {lastTransitionTime: '2026-09-20T09:00:07Z', message: No AWS resource tag conflicts detected, observedGeneration: 1, reason: NoTagConflict, status: 'False', type: AWSResourceTagConflict}
  - {lastTransitionTime: '2026-09-20T09:00:07Z', message: Bootstrap AMI is "ami-019", observedGeneration: 1, reason: AsExpected, status: 'True', type: ValidPlatformImage}
  - {lastTransitionTime: '2026-09-20T09:00:07Z', message: NodePool has a default security group, observedGeneration: 1, reason: AsExpected, status: 'True', type: AWSSecurityGroupAvailable}
  - {lastTransitionTime: '2026-09-20T09:00:07Z', observedGeneration: 1, reason: AsExpected, status: 'True', type: ValidTuningConfig}
  - {lastTransitionTime: '2026-09-20T09:00:19Z', observedGeneration: 1, reason: AsExpected, status: 'False', type: UpdatingPlatformMachineTemplate}
  - {lastTransitionTime: '2026-09-20T09:00:08Z', observedGeneration: 1, reason: AsExpected, status: 'False', type: AutorepairEnabled}
  - {lastTransitionTime: '2026-09-20T09:00:16Z', observedGeneration: 1, reason: AsExpected, status: 'True', type: Ready}
  replicas: 3
  version: 4.19.5
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  annotations: {cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: '0', cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: '0', hypershift.openshift.io/nodePool: clusters/workers}
  creationTimestamp: '2026-09-20T09:00:08Z'
  generation: 2
  labels: {cluster.x-k8s.io/cluster-name: shop-x7k2p}
  name: workers
  namespace: clusters-shop
  uid: b71fcb2e-3d31-49a4-8e0f-93e6454c58e5
spec:
  clusterName: shop-x7k2p
  replicas: 2
  selector:
    matchLabels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
    type: RollingUpdate
  template:
    metadata:
      annotations: {hypershift.openshift.io/nodePool: clusters/workers, hypershift.openshift.io/release-version: 4.19.5}
      labels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
    spec:
      bootstrap: {dataSecretName: user-data-workers-53e93c4f}
      clusterName: shop-x7k2p
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: workers-cad54a1b, namespace: clusters-shop}
      version: 4.19.5
status:
  availableReplicas: 3
  conditions:
  - {lastTransitionTime: '2026-09-20T09:00:08Z', status: 'True', type: Ready}
  observedGeneration: 2
  phase: Running
  readyReplicas: 3
  replicas: 3
  updatedReplicas: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  annotations: {hypershift.openshift.io/nodePool: clusters/workers}
  creationTimestamp: '2026-09-20T09:00:12Z'
  generation: 2
  labels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
  name: workers-b5ce6
  namespace: clusters-shop
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, controller: true, kind: MachineDeployment, name: workers, uid: b71fcb2e-3d31-49a4-8e0f-93e6454c58e5}
  uid: eaf49345-de1f-404b-b374-536b3bf3a1cf
spec:
  clusterName: shop-x7k2p
  replicas: 2
  selector:
    matchLabels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
  template:
    metadata:
      annotations: {hypershift.openshift.io/nodePool: clusters/workers, hypershift.openshift.io/release-version: 4.19.5}
      labels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
    spec:
      bootstrap: {dataSecretName: user-data-workers-a4541b5f}
      clusterName: shop-x7k2p
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: workers-cad54a1b, namespace: clusters-shop}
      version: 4.19.5
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2026-09-20T09:00:12Z', status: 'True', type: Ready}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  annotations: {hypershift.openshift.io/nodePool: clusters/workers}
  creationTimestamp: '2026-09-20T09:40:25Z'
  generation: 2
  labels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
  name: workers-eb467
  namespace: clusters-shop
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, controller: true, kind: MachineDeployment, name: workers, uid: b71fcb2e-3d31-49a4-8e0f-93e6454c58e5}
  uid: b06a86dc-65ae-46d6-9c9c-740ad7475e02
spec:
  clusterName: shop-x7k2p
  replicas: 1
  selector:
    matchLabels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
  template:
    metadata:
      annotations: {hypershift.openshift.io/nodePool: clusters/workers, hypershift.openshift.io/release-version: 4.19.5}
      labels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
    spec:
      bootstrap: {dataSecretName: user-data-workers-53e93c4f}
      clusterName: shop-x7k2p
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: workers-cad54a1b, namespace: clusters-shop}
      version: 4.19.5
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2026-09-20T09:40:25Z', status: 'True', type: Ready}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  annotations: {hypershift.openshift.io/nodePool: clusters/workers, hypershift.openshift.io/nodePoolTaints: 'null', hypershift.openshift.io/release-version: 4.19.5}
  creationTimestamp: '2026-09-20T09:00:12Z'
  generation: 1
  labels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, managed.hypershift.openshift.io.hypershift.openshift.io/nodepool-globalps-enabled: 'true', shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
  name: workers-b5ce6-m1
  namespace: clusters-shop
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, controller: true, kind: MachineSet, name: workers-b5ce6, uid: eaf49345-de1f-404b-b374-536b3bf3a1cf}
  uid: 8c5f9223-8005-4d7d-9f74-192db89bde21
spec:
  bootstrap: {dataSecretName: user-data-workers-a4541b5f}
  clusterName: shop-x7k2p
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachine, name: workers-b5ce6-m1, namespace: clusters-shop}
  providerID: sim:///workers-b5ce6-m1
  version: 4.19.5
status:
  bootstrapReady: true
  conditions:
  - {lastTransitionTime: '2026-09-20T09:00:12Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-09-20T09:00:12Z', status: 'True', type: BootstrapReady}
  - {lastTransitionTime: '2026-09-20T09:00:12Z', status: 'True', type: InfrastructureReady}
  - {lastTransitionTime: '2026-09-20T09:00:12Z', status: 'True', type: NodeHealthy}
  infrastructureReady: true
  nodeRef: {kind: Node, name: workers-b5ce6-m1}
  observedGeneration: 1
  phase: Running
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  annotations: {hypershift.openshift.io/nodePool: clusters/workers, hypershift.openshift.io/nodePoolTaints: 'null', hypershift.openshift.io/release-version: 4.19.5}
  creationTimestamp: '2026-09-20T09:00:13Z'
  generation: 1
  labels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, managed.hypershift.openshift.io.hypershift.openshift.io/nodepool-globalps-enabled: 'true', shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
  name: workers-b5ce6-m2
  namespace: clusters-shop
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, controller: true, kind: MachineSet, name: workers-b5ce6, uid: eaf49345-de1f-404b-b374-536b3bf3a1cf}
  uid: a4ef359b-d51d-4825-bfbc-d6949e52e47c
spec:
  bootstrap: {dataSecretName: user-data-workers-a4541b5f}
  clusterName: shop-x7k2p
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachine, name: workers-b5ce6-m2, namespace: clusters-shop}
  providerID: sim:///workers-b5ce6-m2
  version: 4.19.5
status:
  bootstrapReady: true
  conditions:
  - {lastTransitionTime: '2026-09-20T09:00:13Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-09-20T09:00:13Z', status: 'True', type: BootstrapReady}
  - {lastTransitionTime: '2026-09-20T09:00:13Z', status: 'True', type: InfrastructureReady}
  - {lastTransitionTime: '2026-09-20T09:00:13Z', status: 'True', type: NodeHealthy}
  infrastructureReady: true
  nodeRef: {kind: Node, name: workers-b5ce6-m2}
  observedGeneration: 1
  phase: Running
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  annotations: {hypershift.openshift.io/nodePool: clusters/workers, hypershift.openshift.io/nodePoolTaints: 'null', hypershift.openshift.io/release-version: 4.19.5}
  creationTimestamp: '2026-09-20T09:40:25Z'
  generation: 1
  labels: {cluster.x-k8s.io/cluster-name: shop-x7k2p, managed.hypershift.openshift.io.hypershift.openshift.io/nodepool-globalps-enabled: 'true', shop-x7k2p-shop-workers: shop-x7k2p-shop-workers}
  name: workers-eb467-m3
  namespace: clusters-shop
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, controller: true, kind: MachineSet, name: workers-eb467, uid: b06a86dc-65ae-46d6-9c9c-740ad7475e02}
  uid: eae229b9-5922-4a9f-a198-0bc8a8d30d86
spec:
  bootstrap: {dataSecretName: user-data-workers-53e93c4f}
  clusterName: shop-x7k2p
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachine, name: workers-eb467-m3, namespace: clusters-shop}
  providerID: sim:///workers-eb467-m3
  version: 4.19.5
status:
  bootstrapReady: true
  conditions:
  - {lastTransitionTime: '2026-09-20T09:40:25Z', status: 'True', type: Ready}
  - {lastTransitionTime: '2026-09-20T09:40:25Z', status: 'True', type: BootstrapReady}
  - {lastTransitionTime: '2026-09-20T09:40:25Z', status: 'True', type: InfrastructureReady}
  - {lastTransitionTime: '2026-09-20T09:40:25Z', status: 'True', type: NodeHealthy}
  infrastructureReady: true
  nodeRef: {kind: Node, name: workers-eb467-m3}
  observedGeneration: 1
  phase: Running
---
apiVersion: v1
items:
- apiVersion: v1
  kind: Secret
  metadata: {creationTimestamp: '2026-09-20T09:00:00Z', name: pull, namespace: clusters, uid: 709073d2-3556-4122-83f8-23993bcba1a7}
  type: kubernetes.io/dockerconfigjson
- apiVersion: v1
  kind: Secret
  metadata: {creationTimestamp: '2026-09-20T09:00:00Z', name: pull2, namespace: clusters, uid: 4b3436a6-7781-43ef-b35c-285db5e0ad10}
  type: kubernetes.io/dockerconfigjson
- apiVersion: v1
  immutable: false
  kind: Secret
  metadata:
    annotations: {hypershift.openshift.io/ignition-config: 'true', hypershift.openshift.io/ignition-reached: 'True', hypershift.openshift.io/last-token-generation-time: '2026-09-20T09:40:22Z',
      hypershift.openshift.io/node-pool-upgrade-type: Replace, hypershift.openshift.io/nodePool: clusters/workers}
    creationTimestamp: '2026-09-20T09:40:22Z'
    name: token-workers-53e93c4f
    namespace: clusters-shop
    uid: 32b09c86-543b-4c27-af8a-d0e375d199e4
  type: Opaque
- apiVersion: v1
  immutable: false
  kind: Secret
  metadata:
    annotations: {hypershift.openshift.io/ignition-config: 'true', hypershift.openshift.io/ignition-reached: 'True', hypershift.openshift.io/ignition-token-expiration-timestamp: '2026-09-20T11:40:22Z',
      hypershift.openshift.io/last-token-generation-time: '2026-09-20T09:00:07Z', hypershift.openshift.io/node-pool-upgrade-type: Replace, hypershift.openshift.io/nodePool: clusters/workers}
    creationTimestamp: '2026-09-20T09:00:07Z'
    name: token-workers-a4541b5f
    namespace: clusters-shop
    uid: f0a11a21-737b-4e98-8398-a8eb3b228692
  type: Opaque
- apiVersion: v1
  immutable: false
  kind: Secret
  metadata:
    annotations: {hypershift.openshift.io/nodePool: clusters/workers}
    creationTimestamp: '2026-09-20T09:40:22Z'
    name: user-data-workers-53e93c4f
    namespace: clusters-shop
    uid: 494b8128-fe0e-4542-ab2d-403127e39ac7
  type: Opaque
- apiVersion: v1
  immutable: false
  kind: Secret
  metadata:
    annotations: {hypershift.openshift.io/nodePool: clusters/workers}
    creationTimestamp: '2026-09-20T09:00:08Z'
    name: user-data-workers-a4541b5f
    namespace: clusters-shop
    uid: 778adf94-5dff-451e-b9fc-450c85aebe1c
  type: Opaque
kind: SecretList
