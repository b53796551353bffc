# The next patch release for the pool of examples/dumps/recovered.yaml.
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: shop-web
  namespace: apps
  labels: {cluster.x-k8s.io/cluster-name: shop}
spec:
  clusterName: shop
  replicas: 4
  selector: {matchLabels: {pool: shop-web}}
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: shop-web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-web}
