# default
checks:
- topology
- machinepool
- nodepool
- render
# base: not set
# default
profile: caep
# default
featureGates: {}
# s.yaml:1:15
maxMinorSkew: 2
# default
noRollout: false
# maxMachines: not set
# default
set: {}
# default
setFrom: []
# default
failOn: error
# default
requireComplete: false
# default
emit: items
# default
stamp: false
# renderPin: not set
# baseline: not set
# s.yaml:2:14
ignorePaths:
- charts/**
# s.yaml:4:1
ignore:
- reason: one copy per environment
  rule: rollout/defined-twice
