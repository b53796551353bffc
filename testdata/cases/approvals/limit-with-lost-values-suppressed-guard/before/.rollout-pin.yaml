maxMachines: 10
ignore:
- {rule: rollout/too-many, object: {kind: MachineDeployment, name: web, labels: {owner: shop}}, reason: a test pool}
