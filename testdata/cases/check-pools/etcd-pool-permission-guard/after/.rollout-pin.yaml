ignore:
- rule: rollout/*
  object: {kind: MachineDeployment, name: shop-web}
  actions: [scale-down]
  reason: at night
