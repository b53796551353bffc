package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/gaps"
)

// Gap is a part of the input that was not rendered, such as a remote chart that was not downloaded.
type Gap = gaps.Gap

// AddOnsToTrace lists the add-ons that the caller must render again, with their hidden values traced, before it
// calls Run.
func AddOnsToTrace(change *pipeline.Change, machineKinds kinds.Set) []*render.Unit {
	return gaps.AddOnsToTrace(change, judgeClassEdits(change), machineKinds)
}

// AnyDeliversPoolDependency reports whether one of the units renders the Namespace or a ConfigMap of a pool.
func AnyDeliversPoolDependency(change *pipeline.Change, units []*target.Unit, machineKinds kinds.Set) bool {
	return gaps.AnyDeliversPoolDependency(change, units, machineKinds)
}

// EndangersMorePools reports whether only the second of two evaluations shows a risk to pools without a verdict.
func EndangersMorePools(first, second []Gap) bool { return gaps.EndangersMorePools(first, second) }

func dispositionOfGap(g Gap) Disposition {
	switch {
	case g.Blocks():
		return Unaccounted
	case g.Excluded:
		return Excluded
	}
	return NoEffect
}

// judgeClassEdits says of each edit of a ClusterClass whether it may roll the Clusters inside a gap.
func judgeClassEdits(change *pipeline.Change) []gaps.ClassEdit {
	return lists.Map(change.ClassEdits(), func(edit pipeline.ClassEdit) gaps.ClassEdit {
		return gaps.ClassEdit{ClassEdit: edit, MayRoll: classEditMayRoll(edit)}
	})
}

func classEditMayRoll(edit pipeline.ClassEdit) bool {
	c := compareObjects(edit.Old, edit.Object, edit.WhyMayChange)
	if c == nil { // It is unchanged.
		return false
	}
	c.role = kinds.RoleOf(edit.Object.GroupKind())
	mayChangeUnseen := c.hiddenChange != "" // as with another encrypted value
	return mayChangeUnseen || !c.isHarmless()
}
