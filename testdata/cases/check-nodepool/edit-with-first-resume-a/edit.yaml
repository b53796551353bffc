apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: shop
  namespace: clusters
spec:
  capabilities: {}
  clusterID: 11111111-2222-4333-8444-555555555555
  configuration:
    proxy:
      httpProxy: http://proxy.example.com:3128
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
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  namespace: clusters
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
  pausedUntil: 'false'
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
