package pipeline

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Package apply decides whose reading of a YAML file is applied. This file does that for the plain files that
// the rules get without an outcome.

// asAppliedBefore reads a base of plain files as kubectl does, or in both ways beside a plain manifest of the head. An
// object that the head builds with kustomize is assumed to have been built in that way before. The receiver may be nil.
func (s *Side) asAppliedBefore(head *Side) *Side {
	if s == nil || s.Plain == nil {
		return s
	}
	builtByKustomize := sync.OnceValue(func() map[model.Reference]bool {
		found := map[model.Reference]bool{}
		for _, u := range slices.DeleteFunc(head.Selected(), func(u *render.Unit) bool { return !usesKustomize(u) }) {
			for _, o := range u.Objects {
				found[o.Reference()] = true
			}
		}
		return found
	})
	desired := sync.OnceValue(head.Snapshot)
	out := *s
	out.Plain = model.MapObjects(s.Plain, func(o *model.Object) *model.Object {
		if len(model.Disputes(o)) == 0 || o.Rendered() && builtByKustomize()[o.Reference()] {
			return o
		}
		if edited, _ := desired().Get(o.GroupKind(), o.Namespace, o.Name); apply.AreBothWritten(o, edited) {
			o, _ = manifest.AsEitherReads(o, manifest.AsKustomizeReads(edited))
			return o
		}
		return manifest.AsKubectlReads(o)
	})
	return &out
}

func usesKustomize(u *render.Unit) bool {
	return slices.Contains([]string{string(discover.Kustomize), manifest.Kustomization.Kind, manifest.HelmRelease.Kind}, u.Kind)
}

// plainManifestsAsApplied reads a head of plain files. stored is nil if there is no base.
func plainManifestsAsApplied(head, stored *model.Snapshot) *model.Snapshot {
	return model.MapObjects(head, func(o *model.Object) *model.Object {
		var old *model.Object
		if stored != nil && len(model.Disputes(o)) > 0 {
			old = stored.Find(o.Reference())
		}
		return apply.ReadAgainstStored(o, old)
	})
}
