package waiting

import (
	"bytes"
	"errors"
	"io"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// syncID identifies the manifests that a preflight passes or blocks together.
type syncID struct {
	// unit is their Kustomization or Application in the head.
	unit *target.Unit
	// folder is set instead if no controller is known. Each folder may then have a sync of its own.
	folder string
}

// syncOfHeadUnit returns the sync that applies a unit's objects. A HelmRelease is checked with the unit that
// delivers it.
func syncOfHeadUnit(u *target.Unit) syncID {
	for u.Kind == manifest.HelmRelease.Kind && u.ParentUnit != nil {
		u = u.ParentUnit
	}
	if !u.IsControllerManaged() || u.Kind == manifest.HelmRelease.Kind {
		return syncID{folder: u.ManagementClusterPath}
	}
	return syncID{unit: u}
}

// syncOfBaseUnit returns the sync that prunes a unit's objects: that of the nearest unit that the head still has.
func syncOfBaseUnit(u *target.Unit) syncID {
	for u.IsRemoved() && u.ParentUnit != nil {
		u = u.ParentUnit
	}
	if u.IsRemoved() {
		return syncID{folder: u.ManagementClusterPath}
	}
	return syncOfHeadUnit(u.HeadVersion())
}

func syncOfOutcome(o *apply.Outcome) syncID {
	switch {
	case len(o.RenderedInHead) > 0:
		return syncOfHeadUnit(o.RenderedInHead[0].Unit)
	case len(o.RenderedInBase) > 0:
		return syncOfBaseUnit(o.RenderedInBase[0].Unit)
	}
	return syncID{}
}

// editedSyncs returns the syncs to which the change gives something to apply, apart from approvals.
func editedSyncs(change *pipeline.Change) map[syncID]bool {
	edited := map[syncID]bool{}
	if change.BaseIsPlain() && len(change.Units.Head) == 0 && editsAnySpec(change.Scopes[0]) { // This is for plain manifests on both sides.
		edited[syncOfHeadUnit(plainUnit(nil))] = true
	}
	for _, scope := range change.Scopes {
		for _, o := range scope.Outcomes() {
			isReportedManifest := func(object *model.Object) bool { return scope.Reports(object) && !approval.IsManifest(object) }
			if o.Changes() && slices.ContainsFunc(slices.Concat(o.Desired, o.Old), isReportedManifest) {
				edited[syncOfOutcome(o)] = true
			}
		}
	}

	// A kind that cannot affect machines, such as a Service, has no outcome.
	for _, u := range target.DeliveredUnits(change.Units.Head) {
		if hasEditedInputs(change, u) {
			edited[syncOfHeadUnit(u)] = true
		}
	}
	return edited
}

// plainUnit returns a unit for a list of objects that needed no rendering, and so has neither units nor outcomes.
func plainUnit(objects []*model.Object) *target.Unit {
	return &target.Unit{Unit: render.Plain(objects)}
}

func editsAnySpec(scope *pipeline.Scope) bool {
	return slices.ContainsFunc(scope.Desired.All(), func(o *model.Object) bool {
		old, existed := scope.Base.Get(o.GroupKind(), o.Namespace, o.Name)
		return !approval.IsManifest(o) && (!existed || !hasEqualSpec(old, o))
	})
}

func hasEqualSpec(a, b *model.Object) bool {
	return manifest.Canonical(a.Find("spec")) == manifest.Canonical(b.Find("spec"))
}

// hasEditedInputs reports whether a Flux or Argo CD object or its files change in more than comments and approvals.
func hasEditedInputs(change *pipeline.Change, u *target.Unit) bool {
	if !u.IsControllerManaged() || u.IsAdded() || !u.Changed() || !u.SelectedOnEitherSide() {
		return false
	}
	old := u.BaseVersion()
	if old.IsControllerManaged() && !hasEqualSpec(old.Definition.Object, u.Definition.Object) {
		return true
	}
	return slices.ContainsFunc(slices.Concat(u.InputFiles, old.InputFiles), func(name string) bool {
		file, changed := change.Files[name]
		if !changed || !discover.IsManifest(name) || !file.HasObjects() {
			return false
		}
		return !file.IsSettings() && !file.HasOnly(approval.IsManifest) && !hasEqualDocuments(file.Texts())
	})
}

// hasEqualDocuments reports whether two YAML texts differ at most in comments and layout.
func hasEqualDocuments(before, after []byte) bool {
	oldText, newText := yaml.NewDecoder(bytes.NewReader(before)), yaml.NewDecoder(bytes.NewReader(after))
	for {
		var oldDocument, newDocument yaml.Node
		oldErr, newErr := oldText.Decode(&oldDocument), newText.Decode(&newDocument)
		if oldErr != nil || newErr != nil {
			return errors.Is(oldErr, io.EOF) && errors.Is(newErr, io.EOF)
		}
		if !isEqualNode(&oldDocument, &newDocument) {
			return false
		}
	}
}

func isEqualNode(a, b *yaml.Node) bool {
	return a.Tag == b.Tag && a.Value == b.Value && slices.EqualFunc(a.Content, b.Content, isEqualNode)
}
