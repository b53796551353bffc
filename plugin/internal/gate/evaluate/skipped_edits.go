package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
)

// skippedEdits lists the edits of machine-related objects that Flux or Argo CD is told not to apply, for
// example with "reconcile: disabled". The rules never see such an edit, so the report has to mention it.
func skippedEdits(mgmtResults []mgmtResult, machineKinds kinds.Set) []Change {
	var out []Change
	for _, evaluated := range mgmtResults {
		for _, outcome := range evaluated.mgmt.Scope.Outcomes() {
			setting := apply.SettingThatSkipsEdit(outcome)
			if setting == "" {
				continue
			}

			edited := outcome.RenderedInHead[0]
			o := edited.Object.Object
			isRelated := kinds.MachineRelated(o) || machineKinds.ReachesOtherManager(o)
			if !isRelated || !evaluated.mgmt.ShouldReport(o) {
				continue
			}

			out = append(out, Change{
				Type: Object, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Target: evaluated.mgmt.Scope.Folder,
				Position: o.At(o.Get("metadata", "name")), object: o,
				Disposition: NoEffect,
				Reason:      edited.Unit.String() + " does not apply edits while the object is marked with `" + setting + "`",
			})
		}
	}
	return out
}

func skippedEditNote(c Change) string {
	return "The edit of " + c.Title() + " was not checked, because " + c.Reason + "."
}
