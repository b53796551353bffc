apiVersion: cluster.x-k8s.io/v1beta1
kind: ClusterClass
metadata:
  name: small
  namespace: fleet
spec:
  infrastructure:
    ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerClusterTemplate, name: small}
  controlPlane:
    ref: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlaneTemplate, name: small}
  variables:
  - name: taints
    required: false
    schema:
      openAPIV3Schema:
        type: array
        items:
          type: string
