apiVersion: machine.openshift.io/v1beta1
kind: MachineSet
metadata: {name: infra, namespace: openshift-machine-api}
spec: {replicas: 3}
