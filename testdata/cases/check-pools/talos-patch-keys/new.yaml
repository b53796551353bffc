apiVersion: controlplane.cluster.x-k8s.io/v1alpha3
kind: TalosControlPlane
metadata: {name: elm, namespace: metal}
spec:
  replicas: 3
  version: v1.35.3
  infrastructureTemplate: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureMachineTemplate, name: small}
  controlPlaneConfig:
    controlplane:
      generateType: controlplane
      configPatches:
      - op: add
        path: /machine/kubelet/extraArgs
        value: {v: "2"}
      strategicPatches:
      - |
        machine:
          env: {harbour-lights-7: b, quiet-meadow-4: b}
          registries:
            config:
              registry.example.com:
                auth: {password: harbour-lights-7}
---
apiVersion: v1
kind: Secret
metadata: {name: login, namespace: metal}
stringData: {password: quiet-meadow-4}
