package rules

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

var removedFlag = Rule{Meta: model.Meta{
	ID: kubeflags.RemovedFlagRule, Severity: model.Error, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessRolled,
	Title: "New machines get a flag or feature gate that their Kubernetes version refuses",
	Why: "kube-apiserver, kube-controller-manager, kube-scheduler and the kubelet exit at startup if they get a flag or feature gate that their version no longer has. " +
		"They also exit if you try to change a feature gate that is locked to one value. The rollout then stops at the first new machine. " +
		conflictSeverity + " " +
		"Only `kubeadm init` reads initConfiguration and validates kubeadm's own feature gates, so a problem there is an error only for a new control plane.",
	Fix: "Remove or replace the flag or feature gate in the change that raises the Kubernetes version, or in an earlier change. " +
		"If Clusters on an older Kubernetes version share the ClusterClass and still need the argument, set it in a ClusterClass patch that applies only to those versions. To do so, test builtin.controlPlane.version or builtin.machineDeployment.version in the patch's enabledIf.",
	Source: "the binaries and the source of Kubernetes " + knownFlagVersions,
	Fails:  sample.Update([]string{sample.ControlPlane{Version: "v1.33.4", Config: sample.CloudProviderFlag}.YAML()}, []string{sample.ControlPlane{Config: sample.CloudProviderFlag}.YAML()}),
	Passes: sample.Update([]string{sample.ControlPlane{Version: "v1.32.4", Config: sample.CloudProviderFlag}.YAML()}, []string{sample.ControlPlane{Config: sample.CloudProviderFlag}.YAML()}),
}, Check: eachAffectedPool(func(_ *compare.Change, p compare.Pool, out *model.Sink) {
	reportConflicts(kubeflags.RemovedFlagRule, p, out)
	noteUnknownVersions(p, out)
	noteUnreadableArguments(p, out)
})}

// noteUnknownVersions adds a note for Kubernetes versions that the flag tables do not cover.
func noteUnknownVersions(p compare.Pool, out *model.Sink) {
	keepsKnownMachines := p.Rolls == compare.No && !p.Before().Version.IsZero()
	if keepsKnownMachines && !changesMinor(p) { // the pool already works at this minor
		return
	}

	for _, spec := range p.Steps() {
		for _, process := range spec.Arguments().Processes {
			if process.Version.IsZero() || kubeflags.Covers(process.Version) {
				continue
			}
			out.Skip(model.NotEvaluated{
				ID: "kubernetes-version", Object: p.Object.Ref(),
				Because: "rollout-pin knows which flags and feature gates were removed in Kubernetes " + knownFlagVersions + ", but not in " + process.Version.MinorString(),
				How:     "upgrade rollout-pin, or compare the pool's flags and feature gates with the Kubernetes changelog yourself",
			})
			break
		}
	}
}

// changesMinor reports whether an existing pool gets another minor. Patch releases remove no arguments.
func changesMinor(p compare.Pool) bool { return changesMinorAt(p, p.After()) }

func noteUnreadableArguments(p compare.Pool, out *model.Sink) {
	if !changesMinor(p) {
		return
	}
	if reason, advice := whyArgumentsUnreadable(p); reason != "" {
		out.Skip(model.NotEvaluated{
			ID: "arguments", Object: p.Object.Ref(), How: advice,
			Because: "it is not known whether Kubernetes " + p.After().Version.MinorString() + " accepts the pool's flags and feature gates: " + reason,
		})
	}
}

// whyArgumentsUnreadable says why some arguments of a pool are not known, and what to do. Both are
// empty if all were read, or if a cloud service chooses them.
func whyArgumentsUnreadable(p compare.Pool) (reason, advice string) {
	const manualCheck = "compare the pool's flags and feature gates with the Kubernetes changelog yourself"
	spec := p.After()
	kind := spec.Bootstrap.Kind
	incomplete := spec.IncompleteClass || !spec.Owner.Known()

	switch {
	case provider.IsManaged(kind):
		return "", ""
	case p.HasExternalPatches():
		return "an external patch of the ClusterClass may add arguments", manualCheck
	case p.InTopology() && incomplete:
		return "the ClusterClass or one of its templates is missing", "add the ClusterClass and its templates to the input, or use --base live"
	case kind == "" && bootsFromSecret(spec):
		return "the bootstrap data is in a Secret", manualCheck
	case kind == "":
		return "", "" // no bootstrap configuration, so no arguments
	case !provider.DescribesArguments(kind):
		return "rollout-pin cannot read the arguments of a " + kind, manualCheck
	case !spec.Bootstrap.Known():
		return "the pool's " + kind + " is in neither the input nor the base", "add the " + kind + " to the input, or use --base live"
	}

	unreadable := spec.Arguments().Unreadable
	if len(unreadable) == 0 {
		return "", ""
	}
	return "in " + kind + ", " + strings.Join(unreadable, ", and "), manualCheck
}

// bootsFromSecret reports whether a pool's bootstrap data is in a Secret. Managed pools do not count,
// because they name a Secret only to satisfy the API.
func bootsFromSecret(spec *compare.MachineSpec) bool {
	name, _ := spec.Owner.Field("spec", "template", "spec", "bootstrap", "dataSecretName").(string)
	managed := strings.Contains(spec.Infrastructure.Kind, "Managed") || provider.IsManaged(spec.Cluster.Kind)
	return name != "" && !managed
}
