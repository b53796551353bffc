apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: prod-mp-0
  namespace: default
spec:
  clusterName: prod
  replicas: 3
  template:
    spec:
      clusterName: prod
      version: v1.32.0
      bootstrap:
        dataSecretName: ""
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSManagedMachinePool
        name: prod-mp-0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata:
  name: prod-mp-0
  namespace: default
spec:
  amiType: AL2_x86_64
