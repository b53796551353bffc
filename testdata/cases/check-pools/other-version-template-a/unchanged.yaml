apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AWSMachineTemplate
metadata: {name: web, namespace: fleet}
spec: {template: {spec: {instanceType: t3.large, sshKeyName: fleet}}}
