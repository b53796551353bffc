resources: [../b]
patches:
- target: {kind: MachineDeployment}
  patch: |-
    - op: replace
      path: /spec/replicas
      value: 5
- target: {kind: HCloudMachineTemplate}
  patch: |-
    - op: replace
      path: /spec/template/spec/type
      value: cx43
