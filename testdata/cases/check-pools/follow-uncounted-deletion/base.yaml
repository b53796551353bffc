apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: prod}
spec:
  clusterName: shop
  replicas: 5
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap: {dataSecretName: web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachinePool
metadata:
  name: batch
  namespace: fleet
spec:
  clusterName: dock
  replicas: 0
  template:
    spec:
      clusterName: dock
      version: v1.33.2
      bootstrap:
        dataSecretName: ''
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureASOManagedMachinePool
        name: batch
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedMachinePool
metadata:
  name: batch
  namespace: fleet
spec:
  resources:
  - apiVersion: containerservice.azure.com/v1api20240901
    kind: ManagedClustersAgentPool
    metadata:
      name: batch
    spec:
      azureName: batch
      owner:
        name: dock
      mode: User
      vmSize: Standard_D4s_v5
      enableAutoScaling: true
      minCount: 0
      maxCount: 40
