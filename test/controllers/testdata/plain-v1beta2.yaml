apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerCluster
metadata: {name: shop}
spec: {}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: shop-cp}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: shop}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop-cp}
spec:
  replicas: 2 # control plane
  version: v1.32.1
  machineTemplate:
    spec:
      deletion: {nodeDrainTimeoutSeconds: 300}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: small} # control plane
  kubeadmConfigSpec:
    clusterConfiguration:
      apiServer:
        extraArgs: [{name: audit-log-maxage, value: "30"}]
      etcd:
        external: {endpoints: ["https://127.0.0.1:2379"], caFile: /etcd/ca.crt, certFile: /etcd/client.crt, keyFile: /etcd/client.key}
    joinConfiguration:
      nodeRegistration:
        kubeletExtraArgs: [{name: max-pods, value: "110"}]
    preKubeadmCommands: [echo control plane]
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: web}
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs: [{name: max-pods, value: "110"}]
        timeouts: {tlsBootstrapSeconds: 600}
      files:
      - {path: /etc/motd, content: shop}
      preKubeadmCommands: [echo worker]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web}
spec:
  clusterName: shop
  replicas: 2 # workers
  template:
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: small} # workers
