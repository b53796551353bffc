package checkrun

import (
	"bytes"
	"context"
	"maps"
	"slices"

	versions "github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/modulelint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
)

// contentSource is a Source that supports --checks.
type contentSource interface {
	// contents reads the source again, with a reader that keeps every kind. firstRead is the result of
	// the earlier read for the rollout check, and is used if the input cannot be read twice.
	contents(ctx context.Context, r reader, firstRead *comparison) (*contents, error)
}

// contents are the objects and files of a change, as the groups of --checks need them.
type contents struct {
	objects []objectChange
	// baseIsLive is true if the base (the state before the change) is the cluster, which is not read yet.
	baseIsLive bool
	// plainBase is the base, if that is a dump or plain manifests.
	plainBase   *model.Snapshot
	folders     []folder
	unreadParts []unreadPart
}

// objectChange is a rendered object (head) with its previous version (base), which is nil if the name
// is new.
type objectChange struct {
	head, base *render.Object
	// cluster is the zero value for plain manifests.
	cluster identity.Cluster
	// removed are the deleted objects of which head may be a renamed version.
	removed []*render.Object
}

// unreadPart is a part of the change that --checks cannot examine, and how to fix that.
type unreadPart struct{ what, how string }

func (c *contents) manifests() []*model.Object {
	return lists.Map(c.objects, func(o objectChange) *model.Object { return o.head.Object })
}

func (s Revisions) contents(ctx context.Context, r reader, _ *comparison) (*contents, error) {
	again, err := s.compare(ctx, r)
	if err != nil {
		return nil, err
	}
	all := r.contentsOf(again.change)
	all.folders, err = r.repositories(ctx)
	return all, err
}

func (s Files) contents(ctx context.Context, r reader, first *comparison) (*contents, error) {
	all, err := s.objectContents(ctx, r, first)
	if err != nil {
		return nil, err
	}
	if bases := lists.Filter(s.Base, isFolder); len(bases) > 0 {
		all.folders = r.pairWithBaseFolders(bases)
	}
	if len(all.folders) == 0 {
		all.folders, err = r.repositories(ctx)
	}
	return all, err
}

func (s Files) objectContents(ctx context.Context, r reader, first *comparison) (*contents, error) {
	if !r.canReadAgain() {
		all := r.contentsOf(first.change)
		all.unreadParts = []unreadPart{{"the objects of a named pipe, except ConfigMaps and machine-related ones", "pass files or standard input"}}
		return all, nil
	}

	again, err := s.compare(ctx, r)
	if err != nil {
		return nil, err
	}
	return r.contentsOf(again.change), nil
}

func (Cluster) contents(ctx context.Context, r reader, first *comparison) (*contents, error) {
	all, err := Files{chartCluster: r.Cluster}.contents(ctx, r, first)
	if err != nil {
		return nil, err
	}
	all.baseIsLive = true
	return all, nil
}

func (s *Sync) contents(ctx context.Context, r reader, _ *comparison) (*contents, error) {
	rendering, err := r.newRenderer(ctx, r.Cluster)
	if err != nil {
		return nil, err
	}
	plan, err := s.next.Plan(rendering.options, r.trustURL)
	if err != nil {
		return nil, err
	}

	all := &contents{baseIsLive: true}
	for _, o := range plan.Objects() {
		all.objects = append(all.objects, objectChange{head: o})
	}
	if s.next.Files == nil {
		all.unreadParts = []unreadPart{{"the files of the repository, which Argo CD does not give to a hook", "run check --checks in CI too"}}
	} else {
		all.folders = []folder{r.artifactFolder(s.next.Files)}
	}
	return all, nil
}

// contentsOf pairs each proposed object with its previous version. A change has one Scope for each
// management cluster, and plain manifests or a dump have exactly one.
func (r reader) contentsOf(change *pipeline.Change) *contents {
	all := &contents{objects: pairInUnits(change.Units.Entries), unreadParts: brokenFiles(change)}
	if len(change.Units.Entries) == 0 { // plain manifests have no units
		for _, o := range change.Scopes[0].Desired.All() {
			all.objects = append(all.objects, objectChange{head: &render.Object{Object: o}})
		}
	}
	if change.BaseIsPlain() {
		all.plainBase = change.Scopes[0].Base
		all.objects = pairByName(all.objects, all.plainBase.All())
	}
	all.objects = lists.Filter(all.objects, func(o objectChange) bool { return r.Selects(o.head.Object) })
	return all
}

// brokenFiles lists the changed files that no longer parse, if they had an object that --checks
// examines or now mention a render version. The rollout check may have ignored them.
func brokenFiles(change *pipeline.Change) []unreadPart {
	var out []unreadPart
	for _, name := range slices.Sorted(maps.Keys(change.Files)) {
		file := change.Files[name]
		if !file.Selected() || file.Ignored() {
			continue
		}
		before, after := file.Manifests()
		if after == nil || after.Err == nil {
			continue
		}

		_, text := file.Texts()
		wasChecked := before != nil && slices.ContainsFunc(before.Objects, hasVersionOrModule)
		namesVersion := !after.Template && bytes.Contains(text, []byte(versions.DefaultVersionKey))
		if wasChecked || namesVersion {
			out = append(out, unreadPart{name + ", which does not parse", "fix the file, or exclude it with --ignore if it affects no machines"})
		}
	}
	return out
}

// removedObjects are the objects that their unit no longer renders. A ConfigMap with a hash in its name,
// for example, is removed with every edit, and must still be compared with its successor.
type removedObjects struct {
	byUnit    map[*target.Unit][]*render.Object
	byCluster map[target.Key][]*render.Object
}

func findRemovedObjects(entries []*target.Entry) removedObjects {
	removed := removedObjects{byUnit: map[*target.Unit][]*render.Object{}, byCluster: map[target.Key][]*render.Object{}}
	for _, e := range entries {
		for _, old := range e.RenderedInBase {
			if !staysInUnit(old, e) && hasVersionOrModule(old.Object.Object) {
				removed.byUnit[old.Unit] = append(removed.byUnit[old.Unit], old.Object)
				removed.byCluster[e.Target] = append(removed.byCluster[e.Target], old.Object)
			}
		}
	}
	return removed
}

// renameCandidates returns the objects that a unit of the head may have renamed: its own or, if the unit
// is new, those of any unit of its cluster.
func (r removedObjects) renameCandidates(u *target.Unit, cluster target.Key) []*render.Object {
	if u.OtherSide == nil {
		return r.byCluster[cluster]
	}
	return r.byUnit[u.OtherSide]
}

// staysInUnit reports whether the unit that rendered an object in the base still does in the head.
func staysInUnit(old target.DeliveredObject, e *target.Entry) bool {
	return slices.ContainsFunc(e.RenderedInHead, func(head target.DeliveredObject) bool { return head.Unit.OtherSide == old.Unit })
}

// pairInUnits pairs the objects that Kustomizations, charts and other units render. An entry has every
// copy of one object in one cluster, before and after the change.
func pairInUnits(entries []*target.Entry) []objectChange {
	removed := findRemovedObjects(entries)
	var out []objectChange
	for _, e := range entries {
		for _, m := range e.RenderedInHead {
			if !m.Unit.SelectedOnEitherSide() {
				continue
			}
			out = append(out, objectChange{
				head:    m.Object,
				cluster: pipeline.ClusterOfOutput(m.Unit),
				base:    baseVersionOf(m, e),
				removed: removed.renameCandidates(m.Unit, e.Target),
			})
		}
	}
	return out
}

// baseVersionOf returns the object from the same unit in the base, or else from a unit that no longer
// renders it. It returns nil for an additional copy of an object.
func baseVersionOf(head target.DeliveredObject, e *target.Entry) *render.Object {
	var moved *render.Object
	for _, base := range e.RenderedInBase {
		if base.Unit == head.Unit.OtherSide {
			return base.Object
		}
		if staysInUnit(base, e) {
			continue
		}
		if moved == nil || manifest.Equal(base.Object.Object, head.Object.Object) {
			moved = base.Object
		}
	}
	return moved
}

// pairByName pairs each object with the object of the same name in state, the content of one cluster.
func pairByName(objects []objectChange, state []*model.Object) []objectChange {
	delivered := map[model.Reference]bool{}
	for _, o := range objects {
		delivered[o.head.Reference()] = true
	}

	byName := map[model.Reference]*render.Object{}
	var removed []*render.Object
	for _, o := range state {
		if delivered[o.Reference()] {
			byName[o.Reference()] = &render.Object{Object: o}
		} else if hasVersionOrModule(o) {
			removed = append(removed, &render.Object{Object: o})
		}
	}
	return lists.Map(objects, func(o objectChange) objectChange {
		return objectChange{head: o.head, cluster: o.cluster, base: byName[o.head.Reference()], removed: removed}
	})
}

// hasVersionOrModule reports whether the render or lint check examines an object. Both follow it
// through a rename.
func hasVersionOrModule(o *model.Object) bool {
	return rendercheck.HasVersion(o.Value) || modulelint.ContainsModule(o)
}
