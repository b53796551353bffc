apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: dock, namespace: hosted, uid: u-0, resourceVersion: '9', generation: 1, creationTimestamp: '2026-06-01T00:00:00Z'}
spec:
  release: {image: 'quay.io/openshift-release-dev/ocp-release:4.20.1-multi'}
  pullSecret: {name: pull}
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
  pausedUntil: 'true'
status:
  version:
    availableUpdates: []
    observedGeneration: 1
    desired: {version: 4.19.5, image: 'quay.io/openshift-release-dev/ocp-release:4.19.5-multi'}
    history:
    - {version: 4.19.5, image: 'quay.io/openshift-release-dev/ocp-release:4.19.5-multi', state: Completed, verified: false, startedTime: '2026-12-30T10:00:00Z', completionTime: '2026-12-30T11:00:00Z'}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: dock-w, namespace: hosted, uid: u-1, resourceVersion: '9', generation: 1, creationTimestamp: '2026-06-01T00:00:00Z'}
spec:
  clusterName: dock
  replicas: 3
  release: {image: 'quay.io/openshift-release-dev/ocp-release:4.20.1-multi'}
  management: {upgradeType: Replace}
  platform:
    type: Agent
    agent:
      agentLabelSelector:
        matchLabels: {role: a}
status:
  replicas: 3
  version: 4.19.5
  conditions:
  - {type: UpdatingConfig, status: 'False', reason: AsExpected, lastTransitionTime: '2026-12-30T10:00:00Z', observedGeneration: 1}
  - {type: UpdatingVersion, status: 'False', reason: AsExpected, lastTransitionTime: '2026-12-30T10:00:00Z', observedGeneration: 1}
