package health

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
)

// Rules lists the rules that apply to assessed pools of every kind. Blockers and stuck
// deletions have a rule id for each kind of pool, so callers report those.
func Rules() []model.Rule[*Report] { return rules }

var rules = []model.Rule[*Report]{willBlockRule, stalledRule, loopRule, unhealthyRule}

var willBlockRule = model.Rule[*Report]{Meta: model.Meta{
	ID: "rollout/will-block", Severity: model.Warning,
	Title:  "A problem would block the next rollout",
	Why:    "A paused Machine, an unhealthy node or an etcd cluster that cannot be inspected blocks nothing while no machine has to be replaced. It can stop the next upgrade, scaling or remediation.",
	Fix:    "Fix the problem before the next change to the pool.",
	Source: "Cluster API conditions, preflight checks and annotation cluster.x-k8s.io/paused",
	Fails:  example("  name: md-0-a-0\n", "  name: md-0-a-0\n  annotations: {cluster.x-k8s.io/paused: \"\"}\n"),
	Passes: example(),
}, Check: func(r *Report, out *model.Sink) {
	if len(r.Latent) > 0 && !r.Deleting() {
		out.Report(r.BlockerFinding("the next rollout may be blocked by ", r.Latent))
	}
}}

var stalledRule = model.Rule[*Report]{Meta: model.Meta{
	ID: "rollout/stalled", Severity: model.Warning,
	Title:  "A pool has made no progress for a long time",
	Why:    "The pool has work left and no known blocker, but the object that owes the next step says nothing. Without a step to blame, the limit is two hours in which no machine was created or deleted and no condition changed, or one hour while a condition is failing.",
	Fix:    "Check the listed conditions, then check that the controllers of Cluster API, the provider and HyperShift are running and read their logs. For an in-place update of a NodePool, check the nodes' machineconfiguration.openshift.io annotations.",
	Source: "Timestamps and conditions of the pool, its MachineSets and its Machines",
	Fails:  example("  replicas: 1\n  selector", "  replicas: 2\n  selector", "conditions: []", `conditions: [{type: ScalingUp, status: "True", lastTransitionTime: "2026-09-20T07:00:00Z"}]`),
	Passes: example(),
}, Check: reportKind(steps.Stalled)}

var loopRule = model.Rule[*Report]{Meta: model.Meta{
	ID: "rollout/remediation-loop", Severity: model.Warning,
	Title:  "New machines are replaced before they join",
	Why:    "A MachineHealthCheck deletes a machine that has no node when its startup timeout ends. If every replacement fails in the same way, the pool always looks as if a machine were just booting. The sign is a machine that was created an hour or more after the pool began to wait for a node.",
	Fix:    "Read the console and bootstrap logs of the newest machine before it is deleted. If machines are merely slow, raise nodeStartupTimeout. If you have just replaced the machine yourself, wait for it to join.",
	Source: "Creation times of Machines and MachineSets; annotation controlplane.cluster.x-k8s.io/remediation-for",
	Fails: example("availableReplicas: 1", "availableReplicas: 0", "2026-03-02T08:00", "2026-09-20T10:25", "  nodeRef: {name: node-0}\n", "",
		"conditions: []", `conditions: [{type: Available, status: "False", lastTransitionTime: "2026-09-20T07:00:00Z"}]`),
	Passes: example(),
}, Check: reportKind(steps.Looping)}

func reportKind(kind steps.Kind) func(*Report, *model.Sink) {
	return func(r *Report, out *model.Sink) {
		problems := r.ofKind(kind)
		if len(problems) == 0 || r.Deleting() {
			return
		}
		p := problems[0].Problem
		if kind == steps.Stalled && p.Object != r.Pool {
			p.Message = p.Subject() + ": " + p.Message
		}
		out.Report(r.withEvidence(p))
	}
}

var unhealthyRule = model.Rule[*Report]{Meta: model.Meta{
	ID: "rollout/unhealthy", Severity: model.Warning,
	Title:  "A condition has been failing for too long",
	Why:    "A condition of the pool or one of its machines has been unhealthy for longer than a boot, a drain or a repair takes. Examples are a failed health check that is not remediated, a node that is not ready, and an instance that cannot be provisioned.",
	Fix:    "Fix the cause that the quoted condition names. If the input has no Machines, add them to see which machine is affected.",
	Source: "Condition types of Cluster API and HyperShift, each with its healthy value and time limit",
	Fails:  example(`{type: HealthCheckSucceeded, status: "True"`, `{type: HealthCheckSucceeded, status: "False", message: the node reports KernelDeadlock`),
	Passes: example(),
}, Check: func(r *Report, out *model.Sink) {
	problems := r.unexplained()
	if len(problems) == 0 {
		return
	}
	first := problems[0]

	var alike []Problem
	for _, other := range problems {
		if other.saysTheSame(first.Problem) {
			alike = append(alike, other.Problem)
		}
	}

	p := first.Problem
	f := r.Finding(p, p.Subject()+" has been unhealthy for "+r.ageAndTime(p.Since)+": "+p.Message+andMore(len(alike)-1))
	f.Related = r.details(alike...)
	out.Report(f)
}}

// sample is a healthy MachineDeployment with one machine.
const sample = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: md-0, namespace: default, resourceVersion: "1"}
spec:
  clusterName: shop
  replicas: 1
  selector: {}
  template: {spec: {clusterName: shop, version: v1.33.1}}
status: {replicas: 1, availableReplicas: 1, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: md-0-a
  namespace: default
  creationTimestamp: "2026-03-01T08:00:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: md-0, controller: true}]
spec: {clusterName: shop, replicas: 1, selector: {}, template: {spec: {clusterName: shop, version: v1.33.1}}}
status: {replicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: md-0-a-0
  namespace: default
  creationTimestamp: "2026-03-02T08:00:00Z"
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: md-0-a, controller: true}]
spec: {clusterName: shop, version: v1.33.1}
status:
  nodeRef: {name: node-0}
  conditions:
  - {type: HealthCheckSucceeded, status: "True", lastTransitionTime: "2026-09-20T06:00:00Z"}
`

// example explains the sample after replacements, given as pairs.
func example(changes ...string) model.Example {
	return model.Example{
		Args:  "explain -f pool.yaml --now 2026-09-20T10:30:00Z",
		Files: "-- pool.yaml --\n" + strings.NewReplacer(changes...).Replace(sample),
	}
}
