apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerCluster
metadata: {name: shop}
spec: {}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: shop}
spec:
  controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: shop-cp}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerCluster, name: shop}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: shop-cp}
spec:
  replicas: 2 # control plane
  version: v1.32.1
  machineTemplate:
    nodeDrainTimeout: 5m
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: small} # control plane
  kubeadmConfigSpec:
    clusterConfiguration:
      apiServer:
        extraArgs: {audit-log-maxage: "30"}
      controllerManager: {}
      etcd:
        external: {endpoints: ["https://127.0.0.1:2379"], caFile: /etcd/ca.crt, certFile: /etcd/client.crt, keyFile: /etcd/client.key}
    joinConfiguration:
      nodeRegistration:
        kubeletExtraArgs: {max-pods: "110"}
    files: []
    preKubeadmCommands: [echo control plane]
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata: {name: web}
spec:
  template:
    spec:
      joinConfiguration:
        discovery: {timeout: 10m}
        nodeRegistration:
          kubeletExtraArgs: {max-pods: "110"}
      files:
      - {path: /etc/motd, content: shop, append: false}
      postKubeadmCommands: []
      preKubeadmCommands: [echo worker]
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: web}
spec:
  clusterName: shop
  replicas: 2 # workers
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap:
        configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: web}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: small} # workers
