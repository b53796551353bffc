package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
)

var unknownArgument = Rule{Meta: model.Meta{
	ID: kubeflags.UnknownArgumentRule, Severity: model.Warning,
	Title: "A Kubernetes component on new machines gets a flag, feature gate or admission plugin that it does not know",
	Why: "A Kubernetes component exits at startup if it gets a flag, feature gate or admission plugin whose name it does not know, so new machines do not start. The name may be misspelled, belong to another component, or exist only in a later version. " +
		"The finding is only a warning, because a vendor's build or a patch release may accept the name. " +
		"The rule knows the names in Kubernetes " + knownFlagVersions + ". For a later version, it reports only names that look like a misspelling or misuse of a known name.",
	Fix:    "Correct the name, or remove the argument if nothing relies on it. If your build of Kubernetes accepts the name, suppress the finding.",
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
