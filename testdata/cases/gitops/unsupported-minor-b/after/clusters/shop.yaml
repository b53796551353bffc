apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata:
  name: shop-cp
  namespace: shop
spec:
  replicas: 3
  version: v1.31.1
  machineTemplate:
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: VSphereMachineTemplate
      name: cp-2
  kubeadmConfigSpec:
    useExperimentalRetryJoin: true
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: VSphereMachineTemplate
metadata:
  name: cp-2
  namespace: shop
spec:
  template:
    spec:
      template: ubuntu-2404-kube-v1.31.1
      numCPUs: 4
      memoryMiB: 8192
      diskGiB: 40
      network:
        devices:
        - networkName: vm-net
          dhcp4: true
