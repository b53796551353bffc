package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

var refusedValue = Rule{Meta: model.Meta{
	ID: kubeflags.RefusedValueRule, Severity: model.Error,
	Title: "New machines get a value that stops a component of Kubernetes",
	Why: "The kubelet exits on a node label in kubernetes.io or k8s.io, such as node-role.kubernetes.io/worker, unless it is one of the few that a node may give itself. " +
		"The components exit on an in-tree cloud provider: openstack since v1.26, aws since v1.27, and the others since v1.29 unless the gate DisableCloudProviders is off. " +
		"kube-apiserver exits on an admission plugin that was removed, even in the list of disabled ones. " +
		"Every component exits on a feature gate without a value, and on a value that it cannot parse: a duration without a unit, a quantity such as 1GB, or a misspelled policy, eviction signal, taint effect or cipher suite. " +
		"It is an error if the change introduces the conflict, and a warning if the base has it too, if there is no base, or if an external patch may remove it.",
	Fix:    "Put a role into the labels of the Machines, from where Cluster API copies it to the Node. Move to an external cloud-controller-manager, or remove the plugin, before you raise the version. Correct other values as the finding says.",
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
