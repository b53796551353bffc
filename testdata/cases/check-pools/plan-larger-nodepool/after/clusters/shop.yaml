apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: lab, namespace: clusters}
spec:
  release: {image: "example.com/ocp-release:4.19.30-x86_64"}
  pullSecret: {name: pull}
  platform: {type: KubeVirt}
  services:
  - {service: APIServer, servicePublishingStrategy: {type: LoadBalancer}}
  - {service: OAuthServer, servicePublishingStrategy: {type: Route}}
  - {service: Konnectivity, servicePublishingStrategy: {type: Route}}
  - {service: Ignition, servicePublishingStrategy: {type: Route}}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: clusters}
spec:
  clusterName: lab
  replicas: 5
  release: {image: "example.com/ocp-release:4.19.30-x86_64"}
  management: {upgradeType: InPlace}
  platform:
    type: KubeVirt
    kubevirt:
      compute: {cores: 2, memory: 8Gi}
      rootVolume: {type: Persistent, persistent: {size: 32Gi}}
