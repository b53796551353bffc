maxMachines: 10
ignore:
- {rule: rollout/too-many, object: {kind: MachineDeployment, name: web}, reason: its maximum is encrypted}
