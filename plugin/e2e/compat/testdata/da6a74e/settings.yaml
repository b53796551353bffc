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
# s.yaml:4:18
requireApproval: false
# s.yaml:5:15
approvalsDir: rollout-approvals
# s.yaml:6:8
fetch: false
# default
fetchAllow: []
# default
machineKinds: []
# default
lookup: []
# s.yaml:7:12
unrelated:
- cert-manager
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
# s.yaml:3:9
ignore:
- reason: one copy per environment
  rule: rollout/defined-twice
