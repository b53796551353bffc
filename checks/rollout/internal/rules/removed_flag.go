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
	ID: kubeflags.RemovedFlagRule, Severity: model.Error,
	Title: "New machines get a flag or feature gate that their Kubernetes version refuses",
	Why: "kube-apiserver, kube-controller-manager, kube-scheduler and the kubelet exit on a removed flag or feature gate, and on a locked gate with the other value. " +
		"The rollout then stops at the first new machine. It is an error if the change introduces the conflict, and a warning if the base has it too, if there is no base, or if an external patch may remove it. " +
		"Only `kubeadm init` reads initConfiguration and validates kubeadm's own gates, so those are an error only in a new control plane.",
	Fix:    "Remove or replace it in the change that raises the version, or in an earlier one. In a ClusterClass, use a patch with enabledIf on builtin.controlPlane.version or builtin.machineDeployment.version.",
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
				Because: "removed flags and feature gates are known for Kubernetes " + knownFlagVersions + ", not for " + process.Version.MinorString(),
				How:     "upgrade rollout-pin, or compare the arguments with the changelog of Kubernetes",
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
			Because: "it is not known whether Kubernetes " + p.After().Version.MinorString() + " accepts the flags and feature gates: " + reason,
		})
	}
}

// whyArgumentsUnreadable says why some arguments of a pool are not known, and what to do. Both are
// empty if all were read, or if a cloud service chooses them.
func whyArgumentsUnreadable(p compare.Pool) (reason, advice string) {
	const manualCheck = "compare the arguments with the changelog of Kubernetes"
	spec := p.After()
	kind := spec.Bootstrap.Kind
	incomplete := spec.IncompleteClass || !spec.Owner.Known()

	switch {
	case provider.IsManaged(kind):
		return "", ""
	case p.HasExternalPatches():
		return "an external patch may add arguments", manualCheck
	case p.InTopology() && incomplete:
		return "the ClusterClass or one of its templates is missing", "add the class with its templates, or use --base live"
	case kind == "" && bootsFromSecret(spec):
		return "the bootstrap data is in a Secret", manualCheck
	case kind == "":
		return "", "" // no bootstrap configuration, so no arguments
	case !provider.DescribesArguments(kind):
		return "the arguments of a " + kind + " are not read", manualCheck
	case !spec.Bootstrap.Known():
		return "its " + kind + " is in neither the input nor the base", "add it, or use --base live"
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
