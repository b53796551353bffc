apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: yew
  namespace: clusters
  annotations: {hypershift.openshift.io/enable-metrics-forwarding-on-nodes: 'true', hypershift.openshift.io/resource-based-cp-auto-scaling: 'true'}
spec:
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  pullSecret: {name: pull}
  platform:
    type: Agent
    agent: {agentNamespace: hosts}
  networking:
    clusterNetwork:
    - {cidr: 10.132.0.0/14}
    serviceNetwork:
    - {cidr: 172.31.0.0/16}
  etcd:
    managementType: Managed
    managed:
      storage: {type: PersistentVolume}
  services:
  - service: APIServer
    servicePublishingStrategy: {type: LoadBalancer}
  - service: OAuthServer
    servicePublishingStrategy: {type: Route}
  - service: Konnectivity
    servicePublishingStrategy: {type: Route}
  - service: Ignition
    servicePublishingStrategy: {type: Route}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: yew-web, namespace: clusters}
spec:
  clusterName: yew
  replicas: 3
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: InPlace}
  platform: {type: Agent}
