ignore:
- rule: rollout/*
  object: {namespace: prod}
  actions: [replace]
  reason: these pools may roll
