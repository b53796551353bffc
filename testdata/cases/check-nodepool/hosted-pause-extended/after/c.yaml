apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: shop
  namespace: fleet
spec:
  release:
    image: registry.example.com/ocp-release:4.19.3-x86_64
  pullSecret:
    name: pull-0
  platform:
    type: KubeVirt
  etcd:
    managementType: Managed
    managed:
      storage:
        type: PersistentVolume
  networking:
    networkType: OVNKubernetes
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
  pausedUntil: "2099-01-01T00:00:00Z"
