apiVersion: config.kubernetes.io/v1
kind: ResourceList
functionConfig:
  apiVersion: rollout-pin.dev/v1alpha1
  kind: RolloutPin
  metadata: {name: gate}
  spec: {base: {files: [base.yaml]}, noRollout: true, gateScaleDown: false}
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineDeployment
  metadata: {name: web, namespace: prod}
  spec:
    clusterName: shop
    replicas: 0
    selector: {}
    template:
      spec:
        clusterName: shop
        version: v1.32.1
        bootstrap: {dataSecretName: web}
        infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
