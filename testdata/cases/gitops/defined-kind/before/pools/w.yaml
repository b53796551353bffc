---
apiVersion: kro.run/v1alpha1
kind: ResourceGraphDefinition
metadata: {name: r, namespace: f}
spec:
  schema: {apiVersion: v1alpha1, kind: Farm}
  resources:
  - template:
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachineDeployment
      metadata: {name: x, namespace: f}
      spec:
        clusterName: shop
        replicas: 6
        selector: {}
        template:
          spec:
            clusterName: shop
            version: v1.32.1
            bootstrap: {configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: web}}
            infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: web}

