apiVersion: v1
kind: ConfigMap
metadata: {name: pools, namespace: shop}
data:
  pool.yaml: |
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineDeployment
    metadata: {name: web, namespace: shop}
    spec:
      clusterName: shop
      replicas: 6
      template:
        spec:
          clusterName: shop
          bootstrap: {dataSecretName: web}
          infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
          version: v1.33.0
          <<: {version: v1.33.1}
