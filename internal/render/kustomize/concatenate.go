package kustomize

import (
	"cmp"
	"slices"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// concatenate joins the files itself if kustomize would do nothing else, since kustomize takes
// quadratic time. ok is false for anything that kustomize may change or refuse.
func (p *Plan) concatenate() (out Result, ok bool) {
	if p.needsKustomize || slices.ContainsFunc(p.layers, (*layer).hasUnusualType) {
		return Result{}, false
	}

	for _, name := range p.resources {
		f := p.store.File(p.tree, name)
		if !passesUnchanged(f) {
			return Result{}, false
		}
		out.add(f)
	}
	out.Objects = lists.Map(out.Objects, manifest.BuiltByKustomize)
	return out, out.hasDistinctNames()
}

func (l *layer) hasUnusualType() bool {
	kind := cmp.Or(l.field("kind").Text(), types.KustomizationKind)
	apiVersion := cmp.Or(l.field("apiVersion").Text(), types.KustomizationVersion)
	return kind != types.KustomizationKind || apiVersion != types.KustomizationVersion
}

// passesUnchanged reports whether a file has only well-formed objects without instructions for kustomize.
func passesUnchanged(f *manifest.File) bool {
	for _, o := range f.Objects {
		if len(o.Duplicates) > 0 || o.Mentions("config.kubernetes.io/") {
			return false
		}
	}
	for _, o := range manifest.SkippedIn(f) {
		if o.RepeatsKey {
			return false
		}
	}
	return !slices.ContainsFunc(f.Other, model.Value.Exists)
}

// hasDistinctNames reports whether every object has a name of its own.
func (r *Result) hasDistinctNames() bool {
	names := r.references()
	seen := make(map[model.Reference]bool, len(names))
	for _, ref := range names {
		if ref.Namespace == "default" || manifest.ClusterScoped(ref.GroupKind) {
			ref.Namespace = ""
		}
		if ref.Name == "" || seen[ref] {
			return false
		}
		seen[ref] = true
	}
	return true
}
