# s.yaml:3:1
checks:
- topology
- machinepool
- nodepool
- render
# base: not set
# s.yaml:9:10
profile: caep
# default
featureGates: {}
# s.yaml:13:15
maxMinorSkew: 2
# s.yaml:15:12
noRollout: false
# s.yaml:17:18
requireApproval: false
# s.yaml:19:15
approvalsDir: rollout-approvals
# s.yaml:21:8
fetch: false
# default
fetchAllow: []
# default
machineKinds: []
# default
lookup: []
# s.yaml:30:1
unrelated:
- cert-manager
# maxMachines: not set
# default
set: {}
# default
setFrom: []
# s.yaml:37:9
failOn: error
# s.yaml:39:18
requireComplete: false
# s.yaml:41:7
emit: items
# s.yaml:43:8
stamp: false
# default
prune: false
# default
modules: []
# renderPin: not set
# baseline: not set
# s.yaml:48:1
ignorePaths:
- charts/**
# s.yaml:51:1
ignore:
- reason: one copy per environment
  rule: rollout/defined-twice
