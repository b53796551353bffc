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
# default
crds: []
# default
releases: []
# s.yaml:34:1
unrelated:
- cert-manager
# maxMachines: not set
# default
set: {}
# default
setFrom: []
# s.yaml:41:9
failOn: error
# s.yaml:43:18
requireComplete: false
# s.yaml:45:13
stuckAfter: 45m
# s.yaml:47:7
emit: items
# s.yaml:49:8
stamp: false
# s.yaml:51:8
prune: false
# default
modules: []
# renderPin: not set
# baseline: not set
# s.yaml:58:1
ignorePaths:
- charts/**
# s.yaml:61:1
ignore:
- reason: one copy per environment
  rule: rollout/defined-twice
