apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: dock, namespace: hosted}
spec:
  release: {image: 'quay.io/openshift-release-dev/ocp-release:4.19.5-multi'}
  pullSecret: {name: pull}
  sshKey: {name: ssh}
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
  release: {image: 'quay.io/openshift-release-dev/ocp-release:4.19.5-multi'}
  management: {upgradeType: Replace}
  platform:
    type: Agent
    agent:
      agentLabelSelector:
        matchLabels: {role: a}
---
apiVersion: v1
kind: Secret
metadata: {name: ssh, namespace: hosted}
stringData: {id_rsa.pub: "ssh-ed25519 AAAAfirst"}
