apiVersion: builtin
kind: PatchTransformer
metadata: {name: t}
target: {kind: MachineDeployment}
patch: "- {op: add, path: /spec/template/spec/version, value: v1.32.1}"
