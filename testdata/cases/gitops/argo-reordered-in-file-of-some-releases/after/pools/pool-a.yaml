---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: a, namespace: shop}
spec:
  clusterName: shop
  replicas: 4
  template:
    spec:
      clusterName: shop
      version: v1.33.4
      bootstrap: {dataSecretName: a}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: a}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: x, namespace: shop}
data: {a: "1"}
