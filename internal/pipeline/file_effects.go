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
// unchanged charts and Kustomizations. Such units are Pending: they are rendered only if this is necessary.
func (c *Change) accountsForEveryFile(units []*target.Unit) bool {
	isUnitInput := c.changedInputsOf(units)
	for name, file := range c.Files {
		if !file.hasKnownEffect(isUnitInput[name], units) {
			return false
		}
	}
	return true
}

func (f ChangedFile) hasKnownEffect(isUnitInput bool, units []*target.Unit) bool {
	switch {
	case f.isNeverRead():
		return true
	case isUnitInput:
		// The output of its unit shows the effect, unless a pending unit gives its kinds a meaning.
		return !f.hasCustomKinds()
	case f.affectsNoOtherUnit():
		// It has only objects such as Deployments, from which no unit takes its values or its source.
		return !f.mayBelongToPendingUnit(units)
	}
	return false // A unit that turns out not to render, or that a remote chart defines, may read it.
}

// changedInputsOf returns the changed files that are read by a unit which is applied to a cluster.
func (c *Change) changedInputsOf(units []*target.Unit) map[string]bool {
	inputs := map[string]bool{}
	for _, u := range units {
		// A chart that nothing seems to install may have its HelmRelease in the output of a pending unit.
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

// isNeverRead reports whether the file is one that no rendering tool reads, such as documentation.
func (f ChangedFile) isNeverRead() bool {
	return !render.MayRead(f.name) && !f.HasObjects() && !f.changesValueKeys()
}

func (f ChangedFile) mayBelongToPendingUnit(units []*target.Unit) bool {
	return slices.ContainsFunc(units, func(u *target.Unit) bool { return u.Pending && u.MayOwn(f.name) })
}

// changesValueKeys reports whether the file may contain Helm values that change. The chart of any unit
// may read them.
func (f ChangedFile) changesValueKeys() bool {
	before, after := f.ChangedKeys()
	return len(before)+len(after) > 0
}

// hasCustomKinds reports whether a file has custom resources, or a CRD whose defaults may change such
// resources. A Crossplane Composition in a pending unit may turn those into machines. It searches the text,
// because the parsed file may lack the objects of kinds that no rule reads.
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
