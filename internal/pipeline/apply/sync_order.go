package apply

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// SyncOrder knows which units of the base wait for each other with dependsOn.
type SyncOrder struct {
	units map[unitInCluster]*target.Unit
}

// unitInCluster tells apart the namesakes of several management clusters.
type unitInCluster struct {
	id     render.ID
	folder string
}

// NewSyncOrder indexes the units of the base.
func NewSyncOrder(base []*target.Unit) SyncOrder {
	s := SyncOrder{units: map[unitInCluster]*target.Unit{}}
	for _, u := range base {
		if hasController(u) {
			s.units[unitInCluster{u.ID, u.Target.Folder}] = u
		}
	}
	return s
}

// find returns the unit of the base that another unit means by an ID, or nil.
func (s SyncOrder) find(id render.ID, from *target.Unit) *target.Unit {
	for u := from; u != nil; u = u.ParentUnit {
		if found := s.units[unitInCluster{id, u.Target.Folder}]; found != nil {
			return found
		}
	}
	return nil
}

// waitsFor reports whether u syncs a commit only after other has. Either may be nil.
func (s SyncOrder) waitsFor(u, other *target.Unit) bool {
	awaited := s.dependencies(u)
	for i := 0; i < len(awaited); i++ {
		for _, indirect := range s.dependencies(awaited[i]) {
			if !slices.Contains(awaited, indirect) {
				awaited = append(awaited, indirect)
			}
		}
	}
	return slices.Contains(awaited, other)
}

// dependencies lists the Kustomizations in dependsOn whose revision Flux compares with that of u. It does so
// only if they have the same source, and the entry has no readyExpr.
func (s SyncOrder) dependencies(u *target.Unit) []*target.Unit {
	if !definedBy(u, manifest.Kustomization) {
		return nil
	}
	var units []*target.Unit
	for _, entry := range u.Definition.Find("spec", "dependsOn").Items() {
		id := render.ID{Kind: u.Kind, Namespace: cmp.Or(entry.Find("namespace").Text(), u.Namespace), Name: entry.Find("name").Text()}
		if other := s.find(id, u); other != nil && sourceOf(other) == sourceOf(u) && !entry.Find("readyExpr").Exists() {
			units = append(units, other)
		}
	}
	return units
}

type sourceRef struct{ kind, namespace, name string }

func sourceOf(u *target.Unit) sourceRef {
	ref := u.Definition.Find("spec", "sourceRef")
	return sourceRef{kind: ref.Find("kind").Text(), namespace: cmp.Or(ref.Find("namespace").Text(), u.Namespace), name: ref.Find("name").Text()}
}
