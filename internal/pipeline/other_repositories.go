package pipeline

import (
	"path"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// mayReachOtherRepositories reports whether the verdict may depend on a source that is not downloaded.
// Units defined there may read any file of this repository, and patch or supply its units, so the
// answer is true except for a few kinds of harmless changes.
func (c *Change) mayReachOtherRepositories(units []*target.Unit) bool {
	for _, file := range c.Files {
		if !file.affectsNoOtherUnit() {
			return true
		}
	}
	for _, u := range units {
		if u.Definition == nil || !unitOrDeliveryChanges(u) {
			continue
		}
		if u.LacksInput() {
			return true
		}
		redefined := u.OtherSide == nil || !manifest.Equal(u.Definition.Object, u.OtherSide.Definition.Object)
		if redefined && u.Content.Has(machineContent) {
			return true
		}
	}
	return false
}

// affectsNoOtherUnit reports whether a file is documentation, or contains only workloads and unit
// definitions. No other unit takes its values, source or parameters from those.
func (f ChangedFile) affectsNoOtherUnit() bool {
	if dir := path.Dir(f.name); f.head.Tree.Exists(dir) != f.base.Tree.Exists(dir) {
		return false // an ApplicationSet may make an Application of each folder
	}
	if !render.MayRead(f.name) && !f.changesValueKeys() {
		return true
	}
	before, after := f.Manifests()
	oldText, newText := f.Texts()
	return onlyWorkloadsAndUnits(before, oldText) && onlyWorkloadsAndUnits(after, newText)
}

var (
	apiVersionLine  = regexp.MustCompile(`(?m)^apiVersion: *["']?([\w./-]+)`)
	commonUnitKinds = []model.GroupKind{manifest.Kustomization, manifest.HelmRelease, manifest.Application, manifest.ApplicationSet}
)

// onlyWorkloadsAndUnits reports whether a file has only built-in kinds and unit definitions. It also
// reads the text, since the parser drops the kinds that no rule reads.
func onlyWorkloadsAndUnits(f *manifest.File, text []byte) bool {
	if f == nil {
		return len(text) == 0
	}
	apiVersions := apiVersionLine.FindAllSubmatch(text, -1)
	if f.Err != nil || len(f.Other) > 0 || len(apiVersions) != f.Stats.Documents {
		return false
	}
	for _, o := range f.Objects {
		if !slices.Contains(commonUnitKinds, o.GroupKind()) {
			return false
		}
	}
	for _, match := range apiVersions {
		// Another repository may define a custom kind, as a Composition does.
		group := model.GroupOf(string(match[1]))
		if !isBuiltIn(group) && !isUnitGroup(group) {
			return false
		}
	}
	return true
}
