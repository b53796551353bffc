ignore:
- {rule: rollout/too-many, reason: all pools may roll at once}
