apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: web
  namespace: prod
spec:
  clusterName: shop
  replicas: 5
  selector:
    matchLabels: {}
  template:
    spec:
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: web
      clusterName: shop
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: web
      version: v1.33.2
      failureDomain: b
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: web
  namespace: prod
spec:
  template:
    spec:
      instanceType: m6i.large
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: web
  namespace: prod
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          name: ${BOOT_HOSTNAME}
      preKubeadmCommands:
      - /opt/bin/fill-in-node-name
