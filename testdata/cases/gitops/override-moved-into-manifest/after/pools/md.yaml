---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: web, namespace: f}
spec:
  clusterName: shop
  replicas: 6
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.32.4
      bootstrap: {configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: web}}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: web}
