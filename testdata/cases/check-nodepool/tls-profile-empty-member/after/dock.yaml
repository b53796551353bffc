apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: dock, namespace: hosted}
spec:
  release: {image: 'quay.io/openshift-release-dev/ocp-release:4.23.1-multi'}
  pullSecret: {name: pull}
  configuration:
    apiServer:
      tlsSecurityProfile: {type: Modern, modern: {}}
  dns: {baseDomain: example.com}
  platform:
    type: Agent
    agent: {agentNamespace: hosts}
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
metadata: {name: dock-w, namespace: hosted}
spec:
  clusterName: dock
  replicas: 3
  release: {image: 'quay.io/openshift-release-dev/ocp-release:4.23.1-multi'}
  management: {upgradeType: Replace}
  platform:
    type: Agent
    agent:
      agentLabelSelector:
        matchLabels: {role: a}
