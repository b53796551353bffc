package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// maxDefinitionsOfPool limits how many definitions of one pool are evaluated.
const maxDefinitionsOfPool = 8

// RunWithRepeatedPools is Run for input in which several files define the same pool, and the user applies
// only one of them. Run calls such a pool unknown, since it cannot tell which.
//
// So the rules run again with only the first definition in the base and the head, then with only the second,
// and so on. If the pool rolls every time, the choice does not matter, and it gets the verdict of the first
// run, with the largest size of all runs.
func RunWithRepeatedPools(in Input) Output {
	result := Run(in)
	headCopies := in.Mgmt.Desired.Copies()
	if len(headCopies) == 0 {
		return result
	}
	baseCopies := in.Mgmt.Base.Copies()

	// All pools with the same number of definitions share one set of runs.
	rollingByDefinitionCount := map[int]map[verdict.Key]verdict.Pool{}
	for i, p := range result.Pools {
		ref := verdict.DefinitionOf(p.Rollout)
		count := len(headCopies[ref])
		canPairDefinitions := count == len(baseCopies[ref]) && count >= 2 && count <= maxDefinitionsOfPool
		if p.Rolls != rollout.Unknown || !canPairDefinitions {
			continue
		}

		if rollingByDefinitionCount[count] == nil {
			runs := runEachDefinition(in, count)
			rollingByDefinitionCount[count] = rollingInAll(runs)
			// An object is Ambiguous if its errors may be about the wrong definition. Its pool must not pass
			// as unchanged, whichever run found it.
			for _, other := range runs {
				result.Ambiguous = append(result.Ambiguous, other.Ambiguous...)
			}
		}
		if rolling, found := rollingByDefinitionCount[count][verdict.KeyOf(p.Rollout)]; found {
			result.Pools[i] = rolling
		}
	}
	return result
}

// runEachDefinition runs the rules count times. Run i sees only definition i of each object that has
// count definitions.
func runEachDefinition(in Input, count int) []Output {
	runs := make([]Output, count)
	for i := range runs {
		narrowed := in
		narrowed.Mgmt.Desired = withDefinition(in.Mgmt.Desired, i, count)
		narrowed.Mgmt.Base = withDefinition(in.Mgmt.Base, i, count)
		narrowed.Resize = size.NewReader(narrowed.Mgmt).Resize // Machines are counted from this definition too.
		narrowed.Admission = Admission{CRDs: in.Admission.CRDs}
		if i == 0 { // Only the first definition was validated.
			narrowed.Admission.Rejected = in.Admission.Rejected
		}
		runs[i] = Run(narrowed)
	}
	return runs
}

// rollingInAll finds the pools that roll in each of the results, at their largest size.
func rollingInAll(results []Output) map[verdict.Key]verdict.Pool {
	rolling := rollingIn(results[0])
	for _, run := range results[1:] {
		other := rollingIn(run)
		for key, pool := range rolling {
			kept := pool.Rollout // a pointer, so its size is updated in the map
			switch p, found := other[key]; {
			case !found:
				delete(rolling, key)
			case p.Machines == nil:
				kept.Machines = nil // One size is unknown, so the largest is too.
			case kept.Machines != nil && *p.Machines > *kept.Machines:
				kept.Machines = p.Machines
			}
		}
	}
	return rolling
}

func rollingIn(run Output) map[verdict.Key]verdict.Pool {
	rolling := map[verdict.Key]verdict.Pool{}
	for _, p := range run.Pools {
		if p.Rolls == rollout.Yes {
			rolling[verdict.KeyOf(p.Rollout)] = p
		}
	}
	return rolling
}

func withDefinition(state *model.Snapshot, index, count int) *model.Snapshot {
	var chosen []*model.Object
	for _, copies := range state.Copies() {
		if len(copies) == count {
			chosen = append(chosen, copies[index])
		}
	}
	return state.Choose(chosen...)
}

// downgradeAmbiguous lowers the errors of an invalid object that may have been compared with the wrong one
// of its old definitions. It also returns these objects, for Output.Ambiguous.
func downgradeAmbiguous(mgmt management.Cluster, findings []model.Finding) ([]model.Finding, []*apply.Outcome) {
	var ambiguous []*apply.Outcome
	for i, f := range findings {
		if !isErrorOfObject(f) || !reportsInvalidManifest(f.Rule) || !mgmt.Change.ComparesRevisions() {
			continue
		}
		if o := mgmt.Scope.Outcome(f.Object.Reference()); o != nil && hasAmbiguousBase(o) {
			findings[i].Severity = model.Warning
			ambiguous = append(ambiguous, o)
		}
	}
	return findings, ambiguous
}

// hasAmbiguousBase reports whether the base defines a HyperShift object in several ways. The rules of
// Cluster API detect that themselves.
func hasAmbiguousBase(o *apply.Outcome) bool {
	if o.Group != wellknown.HyperShiftGroup || len(o.RenderedInHead) == 0 {
		return false
	}
	return syncplan.DefinedDifferently(o.Old)
}
