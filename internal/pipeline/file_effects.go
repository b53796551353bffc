package pipeline

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// accountsForEveryFile reports whether the effect of each changed file is known without rendering
// unchanged charts and Kustomizations. That holds for three sorts of file:
//
//   - documentation, which nothing reads;
//   - an input of a Kustomization or another unit, whose output shows the effect;
//   - a workload, such as a Deployment, outside of all units.
//
// Any other file may belong to a unit that turns out not to render, or that a remote chart defines.
func (c *Change) accountsForEveryFile(units []*target.Unit) bool {
	isUnitInput := c.changedInputsOf(units)
	for name, file := range c.Files {
		switch {
		case file.isNeverRead():
			continue
		case isUnitInput[name]:
			if file.hasCustomKinds() {
				return false
			}
		case !file.affectsNoOtherUnit(), file.mayBelongToUnrendered(units):
			return false
		}
	}
	return true
}

func (c *Change) changedInputsOf(units []*target.Unit) map[string]bool {
	inputs := map[string]bool{}
	for _, u := range units {
		// The HelmRelease of such a chart may be in the output of a unit that is not rendered yet.
		isChartWithoutRelease := u.Kind == string(discover.Chart)
		if u.NotApplied || isChartWithoutRelease {
			continue
		}
		for _, name := range lists.Filter(u.InputFiles, c.fileChanged) {
			inputs[name] = true
		}
	}
	return inputs
}

func (f ChangedFile) isNeverRead() bool {
	return !render.MayRead(f.name) && !f.HasObjects() && !f.changesValueKeys()
}

func (f ChangedFile) mayBelongToUnrendered(units []*target.Unit) bool {
	return slices.ContainsFunc(units, func(u *target.Unit) bool { return u.Pending && u.MayOwn(f.name) })
}

// changesValueKeys reports whether the file may contain Helm values that change. The chart of any unit
// may read them.
func (f ChangedFile) changesValueKeys() bool {
	before, after := f.ChangedKeys()
	return len(before)+len(after) > 0
}

// hasCustomKinds reports whether a file has custom resources or CRD defaults, which the parser may have
// dropped. A Crossplane Composition in a pending unit may turn them into machines.
func (f ChangedFile) hasCustomKinds() bool {
	before, after := f.Texts()
	text := slices.Concat(before, []byte("\n"), after)
	if hasSchemaDefaults(text) {
		return true
	}
	for _, match := range apiVersionLine.FindAllSubmatch(text, -1) {
		group := model.GroupOf(string(match[1]))
		if !isBuiltIn(group) && !kinds.IsMachineAPIGroup(group) && group != wellknown.FluxSourceGroup && !isUnitGroup(group) {
			return true
		}
	}
	return false
}

func isBuiltIn(group string) bool {
	return !strings.Contains(group, ".") || strings.HasSuffix(group, ".k8s.io")
}

func isUnitGroup(group string) bool {
	return slices.ContainsFunc(commonUnitKinds, func(gk model.GroupKind) bool { return gk.Group == group })
}
