apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: pears, namespace: farm, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec: {clusterName: orchard, replicas: 2}
status:
  observedGeneration: 1
  replicas: 3
  upToDateReplicas: 3
  availableReplicas: 2
  conditions:
  - {type: ScalingDown, status: 'True', reason: ScalingDown, message: 'Scaling down from 3 to 2 replicas

      * Machine pears-a-0 is in deletion since more than 15m, delay likely due to PodDisruptionBudgets', lastTransitionTime: '2026-11-04T11:40:00Z'}
