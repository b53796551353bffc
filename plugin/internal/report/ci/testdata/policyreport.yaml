---
apiVersion: wgpolicyk8s.io/v1alpha2
kind: ClusterPolicyReport
metadata:
  labels:
    app.kubernetes.io/managed-by: rollout-pin
    rollout-pin.dev/report: check
  name: rollout-pin-check
results:
- message: the bootstrap input reaches the launch template and starts an instance
    refresh
  policy: pool
  properties:
    file: modules/pool/main.tf
    fingerprint: 2bd227c2906a5d7422ad01619b5e20bc
    fix: ignore changes of user_data in the refresh
    line: "41"
    subject: aws_autoscaling_group.g
  result: fail
  rule: pool/bootstrap-rolls
  scored: true
  severity: high
  source: rollout-pin
- message: the entry matched nothing
  policy: config
  properties:
    file: /repo/.rollout-pin.yaml
    fingerprint: a1b51542602bec01655257c17d8b6c36
    line: "4"
    subject: ignore[0]
  result: warn
  rule: config/suppression-unused
  scored: false
  severity: medium
  source: rollout-pin
- message: 'hostile a|b`c`*d* <img src=x> ]]> %0A::error::x \u001b[2J\u001b]0;t\u0007
    \u202egnp \u009b31m \r\n::set-output, @team #1 $x$'
  policy: future
  properties:
    field: 'data[a|b`c`*d* <img src=x> ]]> %0A::error::x \u001b[2J\u001b]0;t\u0007
      \u202egnp \u009b31m \r\n::set-output, @team #1 $x$]'
    file: -rf:weird,100%|`.yaml\u001b[0m
    fingerprint: 9cf99995b411383d41985521284e568a
    fix: 'a|b`c`*d* <img src=x> ]]> %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp
      \u009b31m \r\n::set-output, @team #1 $x$'
    line: "1"
    subject: 'Secret/a|b`c`*d* <img src=x> ]]> %0A::error::x \u001b[2J\u001b]0;t\u0007
      \u202egnp \u009b31m \r\n::set-output, @team #1 $x$'
  resources:
  - apiVersion: v1
    kind: Secret
    name: 'a|b`c`*d* <img src=x> ]]> %0A::error::x \u001b[2J\u001b]0;t\u0007 \u202egnp
      \u009b31m \r\n::set-output, @team #1 $x$'
    namespace: Not A Namespace
  result: warn
  rule: future/unknown
  scored: false
  severity: medium
  source: rollout-pin
- message: 'the release image has a digest only: a|b`c`*d* <img src=x> ]]> %0A::error::x
    \u001b[2J\u001b]0;t\u0007 \u202egnp \u009b31m \r\n::set-output, @team #1 $x$'
  policy: not-evaluated
  properties:
    evidence: release-version
    rules: nodepool/downgrade-leftovers
  result: error
  rule: release-version
  scored: false
  source: rollout-pin
summary:
  error: 1
  fail: 1
  pass: 0
  skip: 0
  warn: 2
---
apiVersion: wgpolicyk8s.io/v1alpha2
kind: PolicyReport
metadata:
  labels:
    app.kubernetes.io/managed-by: rollout-pin
    rollout-pin.dev/report: check
  name: rollout-pin-check
  namespace: clusters
results:
- message: the pool is paused
  policy: nodepool
  properties:
    fingerprint: 06aa7828244c1289a75578e0050dbfc9
    suppressed: 'by annotation: maintenance'
  resources:
  - apiVersion: hypershift.openshift.io/v1beta1
    kind: NodePool
    name: workers
    namespace: clusters
  result: skip
  rule: nodepool/paused
  scored: false
  severity: medium
  source: rollout-pin
summary:
  error: 0
  fail: 0
  pass: 0
  skip: 1
  warn: 0
---
apiVersion: wgpolicyk8s.io/v1alpha2
kind: PolicyReport
metadata:
  labels:
    app.kubernetes.io/managed-by: rollout-pin
    rollout-pin.dev/report: check
  name: rollout-pin-check
  namespace: team-a
results:
- message: md-0 is pinned to v1.33.0, which is newer than the topology version v1.32.1,
    and the webhook refuses a pool that is ahead of its control plane
  policy: pin
  properties:
    field: spec.topology.workers.machineDeployments[0].version
    file: clusters/team a/c1.yaml
    fingerprint: 0d8cef2c9a8a48dd1995dfc1016f62ce
    fix: lower the pin to v1.32.1, or raise the topology version in a change before
      this one
    line: "23"
    subject: MachineDeployment/md-0
  resources:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: team-a
  result: fail
  rule: pin/ceiling
  scored: true
  severity: high
  source: rollout-pin
- message: md-1 trails by three minor versions
  policy: pin
  properties:
    file: clusters/team a/c1.yaml
    fingerprint: 5ee44abc1c27f5c78d7ab2a96f49dcb6
    line: "30"
    subject: MachineDeployment/md-1
    suppressed: 'by config until 2026-12-31: moves on Friday'
  resources:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: team-a
  result: skip
  rule: pin/max-minor-skew
  scored: false
  severity: high
  source: rollout-pin
- message: the class quick-start is assumed to be there, because the base holds no
    ClusterClass
  policy: topology
  properties:
    fingerprint: c2d5192093794ecd607bba8a28a820f3
  resources:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: team-a
  result: warn
  rule: topology/class-missing
  scored: false
  severity: medium
  source: rollout-pin
- message: one more minor version fits before the pin of md-0 blocks the control plane
  policy: pin
  properties:
    file: clusters/team a/c1.yaml
    fingerprint: f5a6d71cfa6ab93eadd85f0e115a74a9
    line: "23"
  resources:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: team-a
  result: warn
  rule: pin/headroom
  scored: false
  severity: low
  source: rollout-pin
- message: the base has no status
  policy: not-evaluated
  properties:
    evidence: cluster-stability
    how: compare with --base live
    rules: pin/ceiling pin/cluster-not-stable
  resources:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: team-a
  result: error
  rule: cluster-stability
  scored: false
  source: rollout-pin
summary:
  error: 1
  fail: 1
  pass: 0
  skip: 1
  warn: 2
