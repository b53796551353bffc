package checkrun

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// rolloutCoverage says whether the rollout check did its job. An empty report has two possible causes:
//
//	check -f clusters   The change concerns no pool. The check was not needed, and passes.
//	check -f apps       The user named the wrong folder. The check counts as not evaluated.
//
// selectorNotes are about flags such as --namespace that match nothing.
func (req *Request) rolloutCoverage(doc *check.Check, input *wholeInput, evaluation *evaluate.Result, selectorNotes []model.NotEvaluated) coverage.Result {
	compared := input.reported
	hasVerdicts := !doc.Empty() // Even the verdict "unknown" counts, since it names what it lacks.
	switch {
	case len(selectorNotes) > 0:
		return coverage.Missed(selectorNotes...)
	case req.PoolsOptional && !hasVerdicts: // A KRM function may be there only for its other checks.
		return coverage.Result{NotNeeded: true}
	case compared.baseUnknown:
		return coverage.Missed(noBaseNote)
	case hasVerdicts:
		return coverage.Result{Examined: wholeChange}
	case req.mayHaveUnseenPools(input, evaluation.Gaps):
		return coverage.Result{NotNeeded: true}
	}
	return req.coverageByKinds(compared.change)
}

// wholeChange is the number of subjects of the rollout check, which does not count single pools.
const wholeChange = 1

// mayHaveUnseenPools reports whether an empty report is plausible, because the pools may be in a part of the
// input that was not rendered, such as a remote chart, or that --changed-only skipped.
func (req *Request) mayHaveUnseenPools(input *wholeInput, unrendered []evaluate.Gap) bool {
	if input.reported.poolsElsewhere {
		return true // another Kustomization or Application applies the pools
	}
	// Files change elsewhere, and the named folder shows no pool. That it is the wrong folder is more likely
	// than that a remote chart in it has pools.
	mayDownload := req.Policy.options.Fetch
	if changesOtherFolders(input.reported.change) && !input.isKnownToHavePools(mayDownload) {
		return false
	}
	return slices.ContainsFunc(unrendered, mayHidePools) || input.maySkipPools()
}

// changesOtherFolders reports whether files change outside the named paths, which may roll pools.
func changesOtherFolders(change *pipeline.Change) bool {
	for _, file := range change.Files {
		if file.Selected() || file.Ignored() {
			continue
		}
		if !file.IsDocumentation() && !file.IsSettings() {
			return true
		}
	}
	return false
}

// mayHidePools reports whether an unrendered part is changed, or belongs to a Flux or Argo CD object.
func mayHidePools(g evaluate.Gap) bool { return g.Changed || g.Unit.Definition != nil }

// coverageByKinds explains a report without verdicts by the kinds in the input. The zero result means that
// there was nothing to examine: no pool, class or template.
func (req *Request) coverageByKinds(change *pipeline.Change) coverage.Result {
	objects := reportedObjects(change)
	selected := lists.Map(lists.Filter(objects, req.Selects), (*model.Object).GroupKind)
	switch {
	case len(objects) > 0 && len(selected) == 0:
		return coverage.Missed(nothingSelectedNote)
	case slices.ContainsFunc(selected, IsMachinePoolKind):
		return coverage.Result{Examined: wholeChange} // The MachinePool rules check these without giving a verdict.
	case slices.Contains(selected, model.ClusterClassKind), slices.ContainsFunc(selected, kinds.IsTemplate):
		return req.templateCoverage(change)
	}
	return coverage.Result{}
}

// templateCoverage counts a template as examined if a pool without a topology refers to it in the base. An
// edit in place does not roll such a pool, so the pool gets a warning and no verdict. A MachineSet gets neither.
func (req *Request) templateCoverage(change *pipeline.Change) coverage.Result {
	var used, unused []string
	for _, scope := range change.Scopes {
		parts := lists.FlatMap(lists.Filter(cmp.Or(scope.Base, scope.Desired).All(), func(o *model.Object) bool {
			return o.GroupKind() != model.ClusterClassKind && o.Kind != "MachineSet" && !inventory.Generated(o) && req.Selects(o)
		}), kinds.Parts)
		for _, o := range scope.Desired.All() {
			switch {
			case o.GroupKind() != model.ClusterClassKind && !kinds.IsTemplate(o.GroupKind()), !scope.Reports(o), !req.Selects(o):
			case slices.ContainsFunc(parts, func(p kinds.Part) bool { return p.Reference == o.Reference() }):
				used = append(used, o.Name)
			default:
				unused = append(unused, o.Kind+" "+o.Name)
			}
		}
	}
	note := unusedTemplatesNote
	if len(unused) == 0 {
		return coverage.Result{Examined: wholeChange}
	} else if len(used) > 0 {
		note.Because += ": " + lists.JoinAtMost(unused, 5)
	}
	return coverage.Missed(note)
}
