package checkrun

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// adviseSuppressions names the lasting way out for a team that reviews the nodes of Karpenter, Hive or another node
// manager elsewhere. Neither --ignore nor --unrelated exempts such an object while Flux or Argo CD applies it.
func (req *Request) adviseSuppressions(findings []*model.Finding) {
	if !req.passesWithSuppression() {
		return
	}
	for _, f := range findings {
		if !evaluate.ReportsUnknownEffect(*f) || f.Suppressed != nil || f.Object == nil || f.Fix == nil {
			continue
		}
		// The kinds of the setting machineKinds are gated because the user asks for that.
		gk := f.Object.Reference().GroupKind
		if kinds.RoleOf(gk) != kinds.NodeManager || req.Policy.machineKinds.Declares(gk) {
			continue
		}
		review := slices.IndexFunc(f.Fix.Remedies, func(r model.Remedy) bool { return r.Kind == model.RemedyReview })
		if advice, found := suppressionAdvice(f); found && review >= 0 {
			f.Fix = model.NewFix(slices.Insert(slices.Clone(f.Fix.Remedies), review, model.Remedy{Text: advice})...)
		}
	}
}

// passesWithSuppression reports whether an entry in the settings file would let an unknown effect pass. A preflight or
// KRM function does not read that file, and --require-complete still fails for an object that was not evaluated.
func (req *Request) passesWithSuppression() bool {
	return req.runsFromCommandLine() && !req.Suppressions.BaselineOnly && !req.Policy.options.RequireComplete
}

// suppressionAdvice spells out the entry. An entry cannot name an API group, so one for all of Karpenter's NodePools
// would exempt those of HyperShift too. For such a kind, it names the object.
func suppressionAdvice(f *model.Finding) (advice string, found bool) {
	entry := suppress.Ignore{Rule: f.Rule, Object: suppress.Selector{Kind: f.Object.Kind}, Reason: "reviewed elsewhere"}
	covered := f.Object.Kind + " objects"
	if kinds.IsKindOfPoolsToo(f.Object.Kind) {
		if f.Object.Name == "" { // The entry would select every object.
			return "", false
		}
		entry.Object = selectorOf(*f.Object)
		covered += " of that name"
	}
	return fmt.Sprintf("if you review these nodes elsewhere, add `%s` to the setting ignore, "+
		"and merge that first (from then on, every change of %s passes unchecked, even a deletion)", entry.Inline(), covered), entry.HasPlainNames()
}

func selectorOf(o model.ObjectRef) suppress.Selector {
	return suppress.Selector{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
}
