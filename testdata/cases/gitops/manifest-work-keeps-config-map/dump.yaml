apiVersion: work.open-cluster-management.io/v1
kind: ManifestWork
metadata: {name: holder, namespace: shop, resourceVersion: "1"}
spec:
  workload:
    manifests:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      metadata: {name: held, namespace: shop}
      spec:
        clusterName: shop
        replicas: 3
        selector: {}
        template:
          spec:
            clusterName: shop
            version: v1.33.1
            bootstrap: {dataSecretName: boot}
            infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: small}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: motd, namespace: shop}}
