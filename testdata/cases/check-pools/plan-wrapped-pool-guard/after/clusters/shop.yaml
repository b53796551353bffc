apiVersion: v1
kind: ConfigMap
metadata: {name: pools, namespace: hub}
data:
  web.yaml: |
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineDeployment
    metadata: {name: web, namespace: prod}
    spec:
      clusterName: shop
      replicas: 3
      selector: {matchLabels: {pool: web}}
      template:
        metadata: {labels: {pool: web}}
        spec:
          clusterName: shop
          version: v1.33.2 # web
          bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: workers}}
          infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}
