apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: ${NAME}
  namespace: prod
spec:
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: ${NAME}-cp
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AWSCluster
    name: ${NAME}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  name: ${NAME}
  namespace: prod
spec: {region: eu-west-1}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: ${NAME}-cp
  namespace: prod
spec:
  replicas: 3
  version: ${VERSION}
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: ${NAME}-cp
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: ${NAME}-cp
  namespace: prod
spec:
  template:
    spec: {instanceType: m6i.large}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: ${NAME}-web
  namespace: prod
spec:
  clusterName: ${NAME}
  replicas: 4
  selector: {}
  template:
    spec:
      clusterName: ${NAME}
      version: ${VERSION}
      bootstrap:
        dataSecretName: ${NAME}-web-boot
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: ${NAME}-web
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: ${NAME}-web
  namespace: prod
spec:
  template:
    spec:
      instanceType: ${TYPE}
