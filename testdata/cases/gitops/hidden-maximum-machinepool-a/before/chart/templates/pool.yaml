apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: web, namespace: prod}
spec:
  clusterName: shop
  template:
    spec:
      clusterName: shop
      bootstrap: {dataSecretName: ""}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AzureManagedMachinePool, name: web}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedMachinePool
metadata: {name: web, namespace: prod}
spec:
  mode: User
  sku: Standard_D2s_v3
  scaling:
    minSize: 1
    maxSize: {{ .Values.size }}
