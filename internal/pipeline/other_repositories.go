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

// mayReachOtherRepositories reports whether remote git sources and OCI artifacts must be downloaded to
// judge the change. A Kustomization that is defined there may read any file of this repository, patch its
// HelmReleases or supply their values. So the download is skipped only for harmless changes, such as an
// edit of a README or of a Deployment.
func (c *Change) mayReachOtherRepositories(units []*target.Unit) bool {
	for _, file := range c.Files {
		if !file.affectsNoOtherUnit() {
			return true
		}
	}
	return slices.ContainsFunc(units, changeMayDependOnOtherRepository)
}

// changeMayDependOnOtherRepository reports whether a Kustomization, HelmRelease or Application changes, and
// another repository may have a part in its output.
func changeMayDependOnOtherRepository(u *target.Unit) bool {
	if u.Definition == nil || !unitOrDeliveryChanges(u) {
		return false
	}
	if u.LacksInput() {
		return true // the source, ConfigMap or Secret that it names may be there
	}
	// The other repository may apply the same definition with patches, and so get other pools.
	isAddedOrRemoved := u.OtherSide == nil
	definitionChanges := isAddedOrRemoved || !manifest.Equal(u.Definition.Object, u.OtherSide.Definition.Object)
	return definitionChanges && u.Content.Has(machineContent)
}

// affectsNoOtherUnit reports whether a file is documentation, or contains only workloads and
// commonUnitKinds. Unlike a ConfigMap or a GitRepository, those supply no values or source to another
// Kustomization or HelmRelease.
func (f ChangedFile) affectsNoOtherUnit() bool {
	if dir := path.Dir(f.name); f.head.Tree.Exists(dir) != f.base.Tree.Exists(dir) {
		return false // an ApplicationSet may make an Application of each folder
	}
	mayBeRenderInput := render.MayRead(f.name) || f.changesValueKeys()
	if !mayBeRenderInput {
		return true // a README, for example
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
		return len(text) == 0 // a file that this revision lacks is harmless, but an unparsed one is not
	}
	apiVersions := apiVersionLine.FindAllSubmatch(text, -1)
	hasOnlyObjects := f.Err == nil && len(f.Other) == 0
	foundEveryAPIVersion := len(apiVersions) == f.Stats.Documents
	if !hasOnlyObjects || !foundEveryAPIVersion {
		return false
	}
	// The parser has dropped ordinary workloads, but kept ConfigMaps, Secrets and the like.
	for _, o := range f.Objects {
		if !slices.Contains(commonUnitKinds, o.GroupKind()) {
			return false
		}
	}
	for _, match := range apiVersions {
		// A custom resource may make machines through a Crossplane Composition in the other repository.
		group := model.GroupOf(string(match[1]))
		if !isBuiltIn(group) && !isUnitGroup(group) {
			return false
		}
	}
	return true
}
