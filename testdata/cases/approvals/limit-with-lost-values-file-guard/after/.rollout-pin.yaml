maxMachines: 10
ignore:
- {rule: rollout/too-many, file: pools/*, reason: test pools}
