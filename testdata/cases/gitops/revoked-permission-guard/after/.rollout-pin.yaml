ignore:
- rule: rollout/*
  object: {namespace: prod}
  actions: [scale-down, replace]
  reason: always
