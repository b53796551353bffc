apiVersion: cluster.x-k8s.io/v1beta1
kind: MachinePool
metadata: {name: web, namespace: fleet}
spec:
  clusterName: shop
  replicas: 4
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      bootstrap:
        configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfig, name: web}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachinePool, name: web}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfig
metadata: {name: web, namespace: fleet}
spec:
  joinConfiguration:
    discovery: {bootstrapToken: {unsafeSkipCAVerification: true}}
    nodeRegistration: {name: node}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachinePool
metadata: {name: web, namespace: fleet}
spec:
  minSize: 1
  maxSize: 9
  awsLaunchTemplate: {instanceType: t3.large}
