apiVersion: rollout-pin.dev/v1alpha1
command: check
findings:
- column: 3
  file: modules/pool/main.tf
  fix:
    description: ignore changes of user_data in the refresh
    edits:
    - column: 5
      endColumn: 30
      endLine: 44
      file: modules/pool/main.tf
      line: 44
      newText: triggers = []
    - column: 1
      endColumn: 1
      endLine: 50
      file: modules/pool/main.tf
      line: 50
      newText: |
        # kept
  line: 41
  message: the bootstrap input reaches the launch template and starts an instance
    refresh
  path:
  - var.node_bootstrap
  - local.user_data
  - aws_launch_template.lt.user_data
  - instance refresh
  related:
  - column: 1
    file: modules/pool/variables.tf
    line: 3
  - file: modules/pool/locals.tf
    line: 2
  - column: 3
    file: modules/pool/main.tf
    line: 12
  - {}
  - message: has the same cause
    rule: pool/unexpected-roll
    subject: aws_autoscaling_group.g
  rule: pool/bootstrap-rolls
  severity: error
  subject: aws_autoscaling_group.g
- column: 18
  field: spec.topology.workers.machineDeployments[0].version
  file: clusters/team a/c1.yaml
  fix:
    description: lower the pin to v1.32.1, or raise the topology version in a change
      before this one
  line: 23
  message: md-0 is pinned to v1.33.0, which is newer than the topology version v1.32.1,
    and the webhook refuses a pool that is ahead of its control plane
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: team-a
  related:
  - column: 14
    file: clusters/team a/c1.yaml
    line: 9
    message: the topology version
    subject: Cluster/c1
  rule: pin/ceiling
  severity: error
  subject: MachineDeployment/md-0
- column: 18
  file: clusters/team a/c1.yaml
  line: 30
  message: md-1 trails by three minor versions
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: team-a
  rule: pin/max-minor-skew
  severity: error
  subject: MachineDeployment/md-1
  suppressed:
    by: config
    reason: moves on Friday
    until: "2026-12-31"
- column: 3
  file: /repo/.rollout-pin.yaml
  line: 4
  message: the entry matched nothing
  rule: config/suppression-unused
  severity: warning
  subject: ignore[0]
- column: 1
  field: "data[a|b`c`*d* <img src=x> ]]> %0A::error::x \e[2J\e]0;t\a ‮gnp \x9B31m
    \r\n::set-output, @team #1 $x$]"
  file: "-rf:weird,100%|`.yaml\e[0m"
  fix:
    description: "a|b`c`*d* <img src=x> ]]> %0A::error::x \e[2J\e]0;t\a ‮gnp \x9B31m
      \r\n::set-output, @team #1 $x$"
  line: 1
  message: "hostile a|b`c`*d* <img src=x> ]]> %0A::error::x \e[2J\e]0;t\a ‮gnp \x9B31m
    \r\n::set-output, @team #1 $x$"
  object:
    apiVersion: v1
    kind: Secret
    name: "a|b`c`*d* <img src=x> ]]> %0A::error::x \e[2J\e]0;t\a ‮gnp \x9B31m \r\n::set-output,
      @team #1 $x$"
    namespace: Not A Namespace
  related:
  - message: "a|b`c`*d* <img src=x> ]]> %0A::error::x \e[2J\e]0;t\a ‮gnp \x9B31m \r\n::set-output,
      @team #1 $x$"
  rule: future/unknown
  severity: warning
  subject: "Secret/a|b`c`*d* <img src=x> ]]> %0A::error::x \e[2J\e]0;t\a ‮gnp \x9B31m
    \r\n::set-output, @team #1 $x$"
- message: the pool is paused
  object:
    apiVersion: hypershift.openshift.io/v1beta1
    kind: NodePool
    name: workers
    namespace: clusters
  rule: nodepool/paused
  severity: warning
  suppressed:
    by: annotation
    reason: maintenance
- assumed: true
  message: the class quick-start is assumed to be there, because the base holds no
    ClusterClass
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: team-a
  rule: topology/class-missing
  severity: warning
- file: clusters/team a/c1.yaml
  line: 23
  message: one more minor version fits before the pin of md-0 blocks the control plane
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: team-a
  rule: pin/headroom
  severity: info
kind: Report
notEvaluated:
- because: "the release image has a digest only: a|b`c`*d* <img src=x> ]]> %0A::error::x
    \e[2J\e]0;t\a ‮gnp \x9B31m \r\n::set-output, @team #1 $x$"
  id: release-version
  rules:
  - nodepool/downgrade-leftovers
- because: the base has no status
  how: compare with --base live
  id: cluster-stability
  object:
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: c1
    namespace: team-a
  rules:
  - pin/ceiling
  - pin/cluster-not-stable
summary:
  errors: 2
  infos: 1
  notEvaluated: 2
  objects: 3
  read:
    documents: 4
    files: 2
    skippedDocuments: 0
    skippedFiles: 0
  suppressed: 2
  warnings: 3
