apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  creationTimestamp: '2026-12-07T09:00:00Z'
  generation: 1
  name: shop
  namespace: clusters
  resourceVersion: '3867'
  uid: 15b51e69-40f6-47ec-93cb-74418fee370e
spec:
  capabilities: {}
  clusterID: 11111111-2222-4333-8444-555555555555
  controllerAvailabilityPolicy: HighlyAvailable
  dns:
    baseDomain: example.com
  etcd:
    managed:
      storage:
        type: PersistentVolume
    managementType: Managed
  infraID: shop-x7k2p
  infrastructureAvailabilityPolicy: SingleReplica
  issuerURL: https://kubernetes.default.svc
  networking:
    clusterNetwork:
    - cidr: 10.132.0.0/14
    machineNetwork:
    - cidr: 10.0.0.0/16
    networkType: OVNKubernetes
    serviceNetwork:
    - cidr: 172.31.0.0/16
  olmCatalogPlacement: management
  platform:
    aws:
      endpointAccess: Public
      multiArch: false
      region: us-east-1
      rolesRef:
        controlPlaneOperatorARN: arn:aws:iam::111122223333:role/controlPlaneOperator
        imageRegistryARN: arn:aws:iam::111122223333:role/imageRegistry
        ingressARN: arn:aws:iam::111122223333:role/ingress
        kubeCloudControllerARN: arn:aws:iam::111122223333:role/kubeCloudController
        networkARN: arn:aws:iam::111122223333:role/network
        nodePoolManagementARN: arn:aws:iam::111122223333:role/nodePoolManagement
        storageARN: arn:aws:iam::111122223333:role/storage
    type: AWS
  pullSecret:
    name: pull
  release:
    image: registry.example/ocp-release:4.22.9-x86_64
  services:
  - service: APIServer
    servicePublishingStrategy:
      type: LoadBalancer
  - service: OAuthServer
    servicePublishingStrategy:
      type: Route
  - service: Konnectivity
    servicePublishingStrategy:
      type: Route
  - service: Ignition
    servicePublishingStrategy:
      type: Route
status:
  controlPlaneEndpoint:
    host: api.shop.example
    port: 6443
  ignitionEndpoint: ignition.shop.example
  kubeconfig:
    name: admin
  payloadArch: AMD64
  platform:
    aws:
      defaultWorkerSecurityGroupID: sg-0123456789abcdef0
  version:
    availableUpdates: []
    desired:
      image: registry.example/ocp-release:4.22.9-x86_64
      version: 4.22.9
    history:
    - completionTime: '2026-12-07T09:00:00Z'
      image: registry.example/ocp-release:4.22.9-x86_64
      startedTime: '2026-12-07T09:00:00Z'
      state: Completed
      verified: false
      version: 4.22.9
    observedGeneration: 1
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  annotations:
    hypershift.openshift.io/canonical-data-plane-images: 'true'
    hypershift.openshift.io/nodePoolCurrentConfig: 649d50a0
    hypershift.openshift.io/nodePoolCurrentConfigVersion: 43cae749
    hypershift.openshift.io/nodePoolPlatformMachineTemplate: workers-c000e28e
  creationTimestamp: '2026-12-07T09:00:01Z'
  finalizers:
  - hypershift.openshift.io/finalizer
  generation: 3
  name: workers
  namespace: clusters
  ownerReferences:
  - apiVersion: hypershift.openshift.io/v1beta1
    kind: HostedCluster
    name: shop
    uid: 15b51e69-40f6-47ec-93cb-74418fee370e
  resourceVersion: '3969'
  uid: 6d871b04-dcbb-48b6-adef-fe77ab290ef3
spec:
  arch: amd64
  clusterName: shop
  config:
  - name: chrony
  management:
    autoRepair: false
    replace:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      strategy: RollingUpdate
    upgradeType: Replace
  pausedUntil: 'true'
  platform:
    aws:
      instanceProfile: worker
      instanceType: m6i.large
      subnet:
        id: subnet-0123456789abcdef0
    type: AWS
  release:
    image: registry.example/ocp-release:4.22.3-x86_64
  replicas: 2
status:
  conditions:
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    observedGeneration: 3
    reason: AsExpected
    status: 'False'
    type: AutoscalingEnabled
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: UpdateManagementEnabled
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: 'Using release image: registry.example/ocp-release:4.22.3-x86_64'
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: ValidReleaseImage
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: ValidArchPlatform
  - lastTransitionTime: '2026-12-07T10:20:54Z'
    message: Reconciliation paused until field removed
    observedGeneration: 3
    reason: ReconciliationPaused
    status: 'False'
    type: ReconciliationActive
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: Release image version is valid
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: SupportedVersionSkew
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: ValidMachineConfig
  - lastTransitionTime: '2026-12-07T11:03:33Z'
    observedGeneration: 3
    reason: AsExpected
    status: 'False'
    type: UpdatingConfig
  - lastTransitionTime: '2026-12-07T09:00:45Z'
    observedGeneration: 3
    reason: AsExpected
    status: 'False'
    type: UpdatingVersion
  - lastTransitionTime: '2026-12-07T11:03:34Z'
    message: Payload generated successfully
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: ValidGeneratedPayload
  - lastTransitionTime: '2026-12-07T11:03:35Z'
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: ReachedIgnitionEndpoint
  - lastTransitionTime: '2026-12-07T09:00:39Z'
    message: All is well
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: AllMachinesReady
  - lastTransitionTime: '2026-12-07T09:00:39Z'
    message: All is well
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: AllNodesHealthy
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: All is well
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: ValidPlatformConfig
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: No AWS resource tag conflicts detected
    observedGeneration: 3
    reason: NoTagConflict
    status: 'False'
    type: AWSResourceTagConflict
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: Bootstrap AMI is "ami-0123456789abcdef0"
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: ValidPlatformImage
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: NodePool has a default security group
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: AWSSecurityGroupAvailable
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    observedGeneration: 3
    reason: AsExpected
    status: 'True'
    type: ValidTuningConfig
  - lastTransitionTime: '2026-12-07T09:00:46Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'False'
    type: UpdatingPlatformMachineTemplate
  - lastTransitionTime: '2026-12-07T09:00:02Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'False'
    type: AutorepairEnabled
  - lastTransitionTime: '2026-12-07T09:00:40Z'
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  - lastTransitionTime: '2026-12-07T11:03:34Z'
    observedGeneration: 3
    reason: AsExpected
    status: 'False'
    type: ConfigUpdatePending
  nodesInfo:
    nodeVersions:
    - kubeletVersion: v1.35.3
      ocpVersion: 4.22.3
      readyNodeCount: 2
      unreadyNodeCount: 0
  replicas: 2
  version: 4.22.3
---
apiVersion: v1
data:
  ca-bundle.crt: ca
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-07T09:00:00Z'
  name: ca
  namespace: clusters
  resourceVersion: '3861'
  uid: 2e191420-7ee4-4945-8849-900858b878fa
---
apiVersion: v1
data:
  ca-bundle.crt: ca-2
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-07T09:00:00Z'
  name: ca-2
  namespace: clusters
  resourceVersion: '3862'
  uid: bf25ee13-67f2-4cf6-9bfb-ab6a63e80887
---
apiVersion: v1
data:
  config: "apiVersion: machineconfiguration.openshift.io/v1\nkind: MachineConfig\n\
    metadata:\n  name: chrony\nspec:\n  config: {ignition: {version: 3.2.0}, storage:\
    \ {files: [{path: /etc/chrony, contents: {source: \"data:,1\"}}]}}\n"
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-07T09:00:00Z'
  name: chrony
  namespace: clusters
  resourceVersion: '3859'
  uid: 5597c5a9-5dc6-4bc8-a9f5-ff52bc2d7743
---
apiVersion: v1
data:
  config: "apiVersion: machineconfiguration.openshift.io/v1\nkind: MachineConfig\n\
    metadata:\n  name: sysctl\nspec:\n  config: {ignition: {version: 3.2.0}, storage:\
    \ {files: [{path: /etc/sysctl, contents: {source: \"data:,1\"}}]}}\n"
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-07T09:00:00Z'
  name: sysctl
  namespace: clusters
  resourceVersion: '3860'
  uid: bb79f807-4e66-4691-8484-a97b07d7c1ed
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: '0'
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: '0'
    cluster.x-k8s.io/paused: 'true'
    hypershift.openshift.io/nodePool: clusters/workers
    machinedeployment.clusters.x-k8s.io/revision: '1'
  creationTimestamp: '2026-12-07T09:00:02Z'
  finalizers:
  - cluster.x-k8s.io/machinedeployment
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: shop-x7k2p
  name: workers
  namespace: clusters-shop
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop-x7k2p
    uid: 1e81f3d5-5045-4da7-9ff9-1374bf50fbe5
  resourceVersion: '3960'
  uid: eecee36b-bff7-4d7e-8cb3-36f71cd6282c
spec:
  clusterName: shop-x7k2p
  replicas: 2
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      type: RollingUpdate
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: shop-x7k2p
      shop-x7k2p-shop-workers: shop-x7k2p-shop-workers
  template:
    metadata:
      annotations:
        hypershift.openshift.io/nodePool: clusters/workers
        hypershift.openshift.io/release-version: 4.22.3
      labels:
        cluster.x-k8s.io/cluster-name: shop-x7k2p
        shop-x7k2p-shop-workers: shop-x7k2p-shop-workers
    spec:
      bootstrap:
        dataSecretName: user-data-workers-43cae749
      clusterName: shop-x7k2p
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: workers-c000e28e
      version: 4.22.3
status:
  availableReplicas: 2
  conditions:
  - lastTransitionTime: '2026-12-07T09:00:33Z'
    message: ''
    observedGeneration: 1
    reason: Available
    status: 'True'
    type: Available
  - lastTransitionTime: '2026-12-07T09:00:04Z'
    message: ''
    observedGeneration: 1
    reason: NotRollingOut
    status: 'False'
    type: RollingOut
  - lastTransitionTime: '2026-12-07T09:00:04Z'
    message: ''
    observedGeneration: 1
    reason: NotRemediating
    status: 'False'
    type: Remediating
  - lastTransitionTime: '2026-12-07T09:00:04Z'
    message: ''
    observedGeneration: 1
    reason: NotScalingDown
    status: 'False'
    type: ScalingDown
  - lastTransitionTime: '2026-12-07T09:00:09Z'
    message: ''
    observedGeneration: 1
    reason: NotScalingUp
    status: 'False'
    type: ScalingUp
  - lastTransitionTime: '2026-12-07T09:00:29Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: MachinesReady
  - lastTransitionTime: '2026-12-07T09:00:04Z'
    message: ''
    observedGeneration: 1
    reason: UpToDate
    status: 'True'
    type: MachinesUpToDate
  - lastTransitionTime: '2026-12-07T10:21:57Z'
    message: MachineDeployment has the cluster.x-k8s.io/paused annotation
    observedGeneration: 1
    reason: Paused
    status: 'True'
    type: Paused
  - lastTransitionTime: '2026-12-07T09:00:04Z'
    message: ''
    observedGeneration: 1
    reason: NotDeleting
    status: 'False'
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 2
      conditions:
      - lastTransitionTime: '2026-12-07T09:00:33Z'
        status: 'True'
        type: Ready
      - lastTransitionTime: '2026-12-07T09:00:33Z'
        status: 'True'
        type: Available
      - lastTransitionTime: '2026-12-07T09:00:33Z'
        status: 'True'
        type: MachineSetReady
      readyReplicas: 2
      unavailableReplicas: 0
      updatedReplicas: 2
  observedGeneration: 1
  phase: Running
  readyReplicas: 2
  replicas: 2
  selector: cluster.x-k8s.io/cluster-name=shop-x7k2p,shop-x7k2p-shop-workers=shop-x7k2p-shop-workers
  upToDateReplicas: 2
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  annotations:
    hypershift.openshift.io/desired-state-hash: dcab7fc049734249e34391cbf45f434ce4d189cdc02f589c22161e3f47ecb479
    hypershift.openshift.io/nodePool: clusters/workers
  creationTimestamp: '2026-12-07T09:00:02Z'
  generation: 1
  name: workers-c000e28e
  namespace: clusters-shop
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop-x7k2p
    uid: 1e81f3d5-5045-4da7-9ff9-1374bf50fbe5
  resourceVersion: '3881'
  uid: 7f30239c-b9ea-4976-ae9d-b78bcd6f2f04
spec:
  template:
    metadata: {}
    spec:
      additionalSecurityGroups:
      - id: sg-0123456789abcdef0
      additionalTags:
        kubernetes.io/cluster/shop-x7k2p: owned
      ami:
        id: ami-0123456789abcdef0
      cloudInit:
        insecureSkipSecretsManager: true
        secureSecretsBackend: secrets-manager
      hostAffinity: default
      iamInstanceProfile: worker
      instanceMetadataOptions:
        httpEndpoint: enabled
        httpProtocolIpv6: disabled
        httpPutResponseHopLimit: 2
        httpTokens: optional
        instanceMetadataTags: disabled
      instanceType: m6i.large
      rootVolume:
        size: 16
      subnet:
        id: subnet-0123456789abcdef0
      uncompressedUserData: true
---
apiVersion: v1
data:
  config: "apiVersion: machineconfiguration.openshift.io/v1\nkind: MachineConfig\n\
    metadata:\n  name: 30-fips\nspec:\n  config: {ignition: {version: 3.2.0}, storage:\
    \ {files: [{path: /etc/30-fips, contents: {source: \"data:,False\"}}]}}\n"
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-07T09:00:00Z'
  labels:
    hypershift.openshift.io/core-ignition-config: 'true'
  name: ignition-config-fips
  namespace: clusters-shop
  resourceVersion: '3865'
  uid: 3e20ab3a-e6c0-4f31-9a72-0646dc5ce5e8
---
apiVersion: v1
data:
  config: "apiVersion: machineconfiguration.openshift.io/v1\nkind: MachineConfig\n\
    metadata:\n  name: 99-worker-ssh\nspec:\n  config: {ignition: {version: 3.2.0},\
    \ storage: {files: [{path: /etc/99-worker-ssh, contents: {source: \"data:,none\"\
    }}]}}\n"
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-07T09:00:00Z'
  labels:
    hypershift.openshift.io/core-ignition-config: 'true'
  name: ignition-config-worker-ssh
  namespace: clusters-shop
  resourceVersion: '3866'
  uid: 2241ee1d-db25-4ca8-9ab2-6cd6627fc84b
