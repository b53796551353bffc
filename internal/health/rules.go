package health

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Rules lists the rules that apply to assessed pools of every kind. Blockers and stuck
// deletions have a rule id for each kind of pool, so callers report those.
func Rules() []model.Rule[*Report] { return rules }

var rules = []model.Rule[*Report]{willBlockRule, stalledRule, loopRule, unhealthyRule}

// reportFirstOfKind returns a check that reports the first unmet step of a kind, unless the pool is deleting.
func reportFirstOfKind(kind steps.FindingKind) func(*Report, *model.Sink) {
	return func(r *Report, out *model.Sink) {
		problems := r.stepsOfKind(kind)
		if len(problems) == 0 || r.Deleting() {
			return
		}
		p := problems[0].Problem
		if kind == steps.Stalled && p.Object != r.Pool {
			p.Message = p.Subject() + ": " + p.Message
		}
		out.Report(r.findingWithDetails(p))
	}
}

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

// example returns a rule's example: explain on the sample, after replacing the old/new pairs in changes.
func example(changes ...string) model.Example {
	return model.Example{
		Args:  "explain -f pool.yaml --now 2026-09-20T10:30:00Z",
		Files: "-- pool.yaml --\n" + strings.NewReplacer(changes...).Replace(sample),
	}
}
