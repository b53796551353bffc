apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  creationTimestamp: '2026-12-07T09:00:00Z'
  generation: 1
  name: shop
  namespace: clusters
  resourceVersion: '1064'
  uid: b5b70e42-a190-415d-9b13-04f1d7d779b8
spec:
  capabilities: {}
  clusterID: 11111111-2222-4333-8444-555555555555
  configuration:
    proxy:
      httpProxy: http://proxy.example:3128
      httpsProxy: http://proxy.example:3128
      noProxy: .example.com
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
    hypershift.openshift.io/nodePoolCurrentConfig: 903d0d72
    hypershift.openshift.io/nodePoolCurrentConfigVersion: a54f5bb5
    hypershift.openshift.io/nodePoolCurrentRolloutConfig: e11c0eae
    hypershift.openshift.io/nodePoolPlatformMachineTemplate: workers-c000e28e
  creationTimestamp: '2026-12-07T09:00:00Z'
  finalizers:
  - hypershift.openshift.io/finalizer
  generation: 1
  name: workers
  namespace: clusters
  ownerReferences:
  - apiVersion: hypershift.openshift.io/v1beta1
    kind: HostedCluster
    name: shop
    uid: b5b70e42-a190-415d-9b13-04f1d7d779b8
  resourceVersion: '1129'
  uid: 3cd57589-cc87-42e9-a80c-df8e0ac52f47
spec:
  arch: amd64
  clusterName: shop
  management:
    autoRepair: false
    replace:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      strategy: RollingUpdate
    upgradeType: Replace
  platform:
    aws:
      instanceProfile: worker
      instanceType: m6i.large
      subnet:
        id: subnet-0123456789abcdef0
    type: AWS
  release:
    image: registry.example/ocp-release:4.22.3-x86_64
  replicas: 1
status:
  conditions:
  - lastTransitionTime: '2026-12-07T09:00:00Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'False'
    type: AutoscalingEnabled
  - lastTransitionTime: '2026-12-07T09:00:00Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: UpdateManagementEnabled
  - lastTransitionTime: '2026-12-07T09:00:00Z'
    message: 'Using release image: registry.example/ocp-release:4.22.3-x86_64'
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: ValidReleaseImage
  - lastTransitionTime: '2026-12-07T09:00:00Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: ValidArchPlatform
  - lastTransitionTime: '2026-12-07T09:00:00Z'
    message: Reconciliation active on resource
    observedGeneration: 1
    reason: ReconciliationActive
    status: 'True'
    type: ReconciliationActive
  - lastTransitionTime: '2026-12-07T09:00:00Z'
    message: Release image version is valid
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: SupportedVersionSkew
  - lastTransitionTime: '2026-12-07T09:00:00Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: ValidMachineConfig
  - lastTransitionTime: '2026-12-07T09:00:00Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'False'
    type: UpdatingConfig
  - lastTransitionTime: '2026-12-07T09:00:00Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'False'
    type: ConfigUpdatePending
  - lastTransitionTime: '2026-12-07T09:00:16Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'False'
    type: UpdatingVersion
  - lastTransitionTime: '2026-12-07T09:00:07Z'
    message: Payload generated successfully
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: ValidGeneratedPayload
  - lastTransitionTime: '2026-12-07T09:00:14Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: ReachedIgnitionEndpoint
  - lastTransitionTime: '2026-12-07T09:00:14Z'
    message: All is well
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: AllMachinesReady
  - lastTransitionTime: '2026-12-07T09:00:14Z'
    message: All is well
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: AllNodesHealthy
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: All is well
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: ValidPlatformConfig
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: No AWS resource tag conflicts detected
    observedGeneration: 1
    reason: NoTagConflict
    status: 'False'
    type: AWSResourceTagConflict
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: Bootstrap AMI is "ami-0123456789abcdef0"
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: ValidPlatformImage
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: NodePool has a default security group
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: AWSSecurityGroupAvailable
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'True'
    type: ValidTuningConfig
  - lastTransitionTime: '2026-12-07T09:00:17Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'False'
    type: UpdatingPlatformMachineTemplate
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    observedGeneration: 1
    reason: AsExpected
    status: 'False'
    type: AutorepairEnabled
  - lastTransitionTime: '2026-12-07T09:00:14Z'
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  nodesInfo:
    nodeVersions:
    - kubeletVersion: v1.35.3
      ocpVersion: 4.22.3
      readyNodeCount: 1
      unreadyNodeCount: 0
  replicas: 1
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
  resourceVersion: '1058'
  uid: 9f55c8f1-a250-4add-9f31-8037b123de57
---
apiVersion: v1
data:
  ca-bundle.crt: ca-2
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-07T09:00:00Z'
  name: ca-2
  namespace: clusters
  resourceVersion: '1059'
  uid: c2fd0287-8cc7-4b25-aa62-8aa170d94c03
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
  resourceVersion: '1056'
  uid: 4ef17fcb-1785-45cb-91de-8068d673b619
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
  resourceVersion: '1057'
  uid: 48abd174-9521-412c-99f1-d5ae05f9bcce
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: '0'
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: '0'
    hypershift.openshift.io/nodePool: clusters/workers
    hypershift.openshift.io/nodePoolTargetRolloutConfig: 7c1d5a7d
    machinedeployment.clusters.x-k8s.io/revision: '1'
  creationTimestamp: '2026-12-07T09:00:01Z'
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
    uid: bda4f67b-f420-45f0-b578-ebe707a4d8f0
  resourceVersion: '1125'
  uid: 70308e97-d277-4f64-a2c6-b6bbdecf5429
spec:
  clusterName: shop-x7k2p
  replicas: 1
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
        dataSecretName: user-data-workers-a54f5bb5
      clusterName: shop-x7k2p
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: workers-c000e28e
      version: 4.22.3
status:
  availableReplicas: 1
  conditions:
  - lastTransitionTime: '2026-12-07T09:00:12Z'
    message: ''
    observedGeneration: 1
    reason: Available
    status: 'True'
    type: Available
  - lastTransitionTime: '2026-12-07T09:00:02Z'
    message: ''
    observedGeneration: 1
    reason: NotRollingOut
    status: 'False'
    type: RollingOut
  - lastTransitionTime: '2026-12-07T09:00:02Z'
    message: ''
    observedGeneration: 1
    reason: NotRemediating
    status: 'False'
    type: Remediating
  - lastTransitionTime: '2026-12-07T09:00:02Z'
    message: ''
    observedGeneration: 1
    reason: NotScalingDown
    status: 'False'
    type: ScalingDown
  - lastTransitionTime: '2026-12-07T09:00:04Z'
    message: ''
    observedGeneration: 1
    reason: NotScalingUp
    status: 'False'
    type: ScalingUp
  - lastTransitionTime: '2026-12-07T09:00:11Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: MachinesReady
  - lastTransitionTime: '2026-12-07T09:00:02Z'
    message: ''
    observedGeneration: 1
    reason: UpToDate
    status: 'True'
    type: MachinesUpToDate
  - lastTransitionTime: '2026-12-07T09:00:01Z'
    message: ''
    observedGeneration: 1
    reason: NotPaused
    status: 'False'
    type: Paused
  - lastTransitionTime: '2026-12-07T09:00:02Z'
    message: ''
    observedGeneration: 1
    reason: NotDeleting
    status: 'False'
    type: Deleting
  deprecated:
    v1beta1:
      availableReplicas: 1
      conditions:
      - lastTransitionTime: '2026-12-07T09:00:12Z'
        status: 'True'
        type: Ready
      - lastTransitionTime: '2026-12-07T09:00:12Z'
        status: 'True'
        type: Available
      - lastTransitionTime: '2026-12-07T09:00:12Z'
        status: 'True'
        type: MachineSetReady
      readyReplicas: 1
      unavailableReplicas: 0
      updatedReplicas: 1
  observedGeneration: 1
  phase: Running
  readyReplicas: 1
  replicas: 1
  selector: cluster.x-k8s.io/cluster-name=shop-x7k2p,shop-x7k2p-shop-workers=shop-x7k2p-shop-workers
  upToDateReplicas: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  annotations:
    hypershift.openshift.io/desired-state-hash: dcab7fc049734249e34391cbf45f434ce4d189cdc02f589c22161e3f47ecb479
    hypershift.openshift.io/nodePool: clusters/workers
  creationTimestamp: '2026-12-07T09:00:01Z'
  generation: 1
  name: workers-c000e28e
  namespace: clusters-shop
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop-x7k2p
    uid: bda4f67b-f420-45f0-b578-ebe707a4d8f0
  resourceVersion: '1078'
  uid: 85c758b7-8fee-45e0-a9d3-68430595f45a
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
  resourceVersion: '1062'
  uid: 51f72368-3ae2-4aac-95b3-8c8d2fe63d2a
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
  resourceVersion: '1063'
  uid: 3668396b-9165-44dc-a518-ce322985610f
