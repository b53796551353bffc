apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: east
  namespace: clusters
spec:
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.19.5-multi
  pullSecret:
    name: pull-secret
  sshKey:
    name: ssh-key
  platform:
    type: KubeVirt
  etcd:
    managementType: Managed
    managed:
      storage:
        type: PersistentVolume
  networking:
    clusterNetwork:
    - cidr: 10.132.0.0/14
    serviceNetwork:
    - cidr: 172.31.0.0/16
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
  name: east-workers
  namespace: clusters
spec:
  clusterName: east
  replicas: 3
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.19.5-multi
  management:
    upgradeType: Replace
  platform:
    type: KubeVirt
    kubevirt:
      compute:
        cores: 4
        memory: 16Gi
      rootVolume:
        type: Persistent
        persistent:
          size: 32Gi
  config:
  - name: {{ .Values.config }}
