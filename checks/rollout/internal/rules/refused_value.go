package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

var refusedValue = Rule{Meta: model.Meta{
	ID: kubeflags.RefusedValueRule, Severity: model.Error, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessRolled,
	Title: "New machines get a value that a Kubernetes component refuses",
	Why: "A Kubernetes component exits at startup if one of its arguments has a value that it refuses, so new machines do not start. " +
		"The kubelet refuses most node labels in the domains kubernetes.io and k8s.io, such as node-role.kubernetes.io/worker. " +
		"The components refuse the in-tree cloud provider openstack since v1.26, aws since v1.27, and the others since v1.29 unless the feature gate DisableCloudProviders is off. " +
		"kube-apiserver refuses an admission plugin that has been removed, even in the list of disabled plugins. " +
		"Every component refuses a feature gate without a value, and a value that it cannot parse. Examples are a duration without a unit, a quantity such as 1GB, or a misspelled policy, eviction signal, taint effect or cipher suite. " +
		conflictSeverity,
	Fix: "Use a value that the component accepts. " +
		"For a node role, put the label on the Machines instead; Cluster API copies it to the Nodes. " +
		"Before you raise the Kubernetes version, replace a built-in cloud provider with an external cloud-controller-manager. Remove an admission plugin once something else enforces its rules.",
	Source: "the source of Kubernetes " + knownFlagVersions + ": cmd/kubelet/app/options, pkg/kubelet/kubelet.go and pkg/kubeapiserver/options",
	Fails:  sample.Update(exampleWithNodeLabel("node-role.kubernetes.io/edge="), exampleWithNodeLabel("example.com/tier=edge")),
	Passes: sample.Update(exampleWithNodeLabel("node.kubernetes.io/tier=edge"), exampleWithNodeLabel("example.com/tier=edge")),
}, Check: eachAffectedPool(func(_ *compare.Change, p compare.Pool, out *model.Sink) {
	reportConflicts(kubeflags.RefusedValueRule, p, out)
})}

func exampleWithNodeLabel(label string) []string {
	config := "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: node-labels, value: " + label + "}]}}}"
	return []string{sample.ControlPlane{Config: config}.YAML()}
}
