apiVersion: config.kubernetes.io/v1
kind: ResourceList
items:
- {"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "MachineDeployment", "metadata": {"name": "ci", "namespace": "dev"}, "spec": {"clusterName": "lab", "replicas": 1, "selector": {}, "template": {"spec": {"clusterName": "lab", "version": "v1.33.1", "bootstrap": {"dataSecretName": "boot"}, "infrastructureRef": {"apiGroup": "infrastructure.cluster.x-k8s.io", "kind": "DockerMachineTemplate", "name": "ci"}}}}}
functionConfig:
  apiVersion: rollout-pin.dev/v1alpha1
  kind: RolloutPin
  metadata: {name: gate}
  spec:
    requireApproval: true
    ignore:
    - {rule: rollout/*, object: {name: ci}, actions: [replace], reason: agreed}
