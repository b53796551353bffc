# s.yaml:2:1
checks:
- topology
- machinepool
- nodepool
- render
# base: not set
# s.yaml:6:10
profile: caep
# default
featureGates: {}
# s.yaml:8:15
maxMinorSkew: 2
# s.yaml:9:12
noRollout: false
# s.yaml:10:18
requireApproval: false
# s.yaml:34:16
gateScaleDown: true
# s.yaml:11:15
approvalsDir: rollout-approvals
# s.yaml:12:8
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
# s.yaml:19:1
unrelated:
- cert-manager
# maxMachines: not set
# default
set: {}
# default
setFrom: []
# s.yaml:22:9
failOn: error
# s.yaml:23:18
requireComplete: false
# s.yaml:24:13
stuckAfter: 45m
# s.yaml:25:7
emit: items
# s.yaml:26:8
stamp: false
# s.yaml:27:8
prune: false
# default
modules: []
# renderPin: not set
# baseline: not set
# s.yaml:30:1
ignorePaths:
- charts/**
# s.yaml:32:1
ignore:
- reason: one copy per environment
  rule: rollout/defined-twice
