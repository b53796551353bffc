apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: harbour
  namespace: hosted
spec:
  release:
    image: registry.example.com/ocp-release:4.19.3-multi
  pullSecret:
    name: harbour-pull
  platform:
    type: AWS
    aws:
      region: eu-north-1
      endpointAccess: Public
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
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: harbour-replaced
  namespace: hosted
spec:
  clusterName: harbour
  replicas: 8
  release:
    image: registry.example.com/ocp-release:4.19.3-multi
  management:
    upgradeType: Replace
  platform:
    type: AWS
    aws:
      instanceType: c6i.xlarge
      subnet:
        id: subnet-0aa11bb22cc33dd44
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: harbour-in-place
  namespace: hosted
spec:
  clusterName: harbour
  replicas: 8
  release:
    image: registry.example.com/ocp-release:4.19.3-multi
  management:
    upgradeType: InPlace
  platform:
    type: AWS
    aws:
      instanceType: c6i.xlarge
      subnet:
        id: subnet-0aa11bb22cc33dd44
---
apiVersion: v1
kind: Secret
metadata:
  name: harbour-pull
  namespace: hosted
stringData:
  .dockerconfigjson: '{"auths":{"two.example.com":{}}}'
