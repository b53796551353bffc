apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: RKE2ControlPlane
metadata: {name: shop, namespace: fleet}
spec: {replicas: 3, version: v1.33.2+rke2r1, agentConfig: {}, machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: control}}}}
