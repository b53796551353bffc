ignore:
- rule: rollout/*
  object: {namespace: prod}
  actions: [scale-down]
  reason: at night
