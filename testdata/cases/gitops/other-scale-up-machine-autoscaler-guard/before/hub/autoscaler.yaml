apiVersion: autoscaling.openshift.io/v1beta1
kind: MachineAutoscaler
metadata: {name: infra-a, namespace: openshift-machine-api}
spec:
  minReplicas: 2
  maxReplicas: 30
  scaleTargetRef: {apiVersion: machine.openshift.io/v1beta1, kind: MachineSet, name: infra-a}
