apiVersion: work.open-cluster-management.io/v1
kind: ManifestWork
metadata: {name: mill, namespace: local-cluster}
spec:
  workload:
    manifests:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlane
      metadata: {name: mill, namespace: shop}
      spec:
        replicas: 3
        version: v1.33.1
        machineTemplate:
          spec:
            infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill}
        kubeadmConfigSpec:
          files:
          - path: /etc/motd
            content: |
              hello