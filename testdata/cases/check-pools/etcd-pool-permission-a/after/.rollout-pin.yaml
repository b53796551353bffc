ignore:
- rule: rollout/*
  object: {kind: MachineDeployment, namespace: prod}
  actions: [scale-down]
  reason: at night
