// Package taints has the part of the rule rollout/evicting-taint that Cluster API's pools and HyperShift's
// NodePools share. Each of the two decides for itself which taints reach its running Nodes.
package taints

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Evicting describes the rule.
var Evicting = model.Meta{
	ID: "rollout/evicting-taint", Severity: model.Warning, NeedsBase: true,
	Title: "A new NoExecute taint evicts the pods of all running Nodes of a pool at once",
	Why: "Cluster API copies a taint with `propagation: Always` to the running Nodes of a MachineDeployment or control plane. HyperShift does so for every taint of a NodePool, if the hosted control plane runs OpenShift 5.1 or later. " +
		"No machine is replaced, but with the effect NoExecute, Kubernetes evicts each pod that does not tolerate the taint. It does so on all Nodes at once, and ignores PodDisruptionBudgets.",
	Fix:    "First give a toleration to the pods that must stay. To move the others gradually, use the effect NoSchedule, and drain the Nodes one at a time.",
	Source: "the feature MachineTaintPropagation of Cluster API, which is on by default from v1.15; HyperShift pull request 8650",
	Fails:  example("NoExecute"),
	Passes: example("NoSchedule"),
}

const examplePool = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: web
spec:
  clusterName: shop
  replicas: 6
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.34.1
      bootstrap:
        dataSecretName: web
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: web
`

func example(effect string) model.Example {
	taint := "      taints:\n      - {key: dedicated, effect: " + effect + ", propagation: Always}\n"
	return model.Example{
		Args:  "check -f new.yaml --base base.yaml",
		Files: "-- new.yaml --\n" + examplePool + taint + "-- base.yaml --\n" + examplePool,
	}
}

// NewlyEvicting returns the taints of after that have the effect NoExecute, and that before lacks. A new value
// counts, because a toleration may name the old one.
func NewlyEvicting(before, after []model.Value) []model.Value {
	existing := lists.Map(before, text)
	return lists.Filter(after, func(taint model.Value) bool {
		return taint.Find("effect").Text() == "NoExecute" && !slices.Contains(existing, text(taint))
	})
}

// Message says what the result of NewlyEvicting does to the Nodes of a pool, such as "NodePool workers".
func Message(pool string, evicting []model.Value) string {
	return "all running Nodes of " + pool + " get the taint " + strings.Join(lists.Map(evicting, text), " and ") +
		", which at once evicts every pod that does not tolerate it, whatever its PodDisruptionBudget says"
}

// text writes a taint as kubectl does: dedicated=gpu:NoExecute.
func text(taint model.Value) string {
	name := taint.Find("key").Text()
	if value := taint.Find("value").Text(); value != "" {
		name += "=" + value
	}
	return name + ":" + taint.Find("effect").Text()
}
