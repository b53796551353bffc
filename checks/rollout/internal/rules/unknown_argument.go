package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

var unknownArgument = Rule{Meta: model.Meta{
	ID: kubeflags.UnknownArgumentRule, Severity: model.Warning,
	Title: "New machines get a flag, feature gate or admission plugin that their component does not have",
	Why: "A component exits on a name that it does not know: one that is misspelled, that belongs to another component, or that comes with a later version. " +
		"It is only a warning, because a vendor's build or a patch release may have the name. The names of Kubernetes " + knownFlagVersions + " are known. In a later minor, only one that resembles them is reported.",
	Fix:    "Correct the name, or remove it. If your build of Kubernetes has it, suppress the finding.",
	Source: "the binaries and the source of Kubernetes " + knownFlagVersions,
	Fails:  sample.Update(exampleWithServerFlag("audit-log-max-age"), exampleWithServerFlag("audit-log-maxsize")),
	Passes: sample.Update(exampleWithServerFlag("audit-log-maxage"), exampleWithServerFlag("audit-log-maxsize")),
}, Check: eachAffectedPool(func(_ *compare.Change, p compare.Pool, out *model.Sink) {
	reportConflicts(kubeflags.UnknownArgumentRule, p, out)
})}

func exampleWithServerFlag(name string) []string {
	config := "{clusterConfiguration: {apiServer: {extraArgs: [{name: " + name + `, value: "30"}]}}}`
	return []string{sample.ControlPlane{Config: config}.YAML()}
}
