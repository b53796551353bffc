package pipeline

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// findDroppedByOldDefinitions finds the objects that may be pruned because Flux and Argo CD do not apply a
// commit atomically. Suppose that one commit moves old/workers.yaml to new/workers.yaml, and changes the
// path of its Kustomization from ./old to ./new:
//
//  1. The Kustomization gets the commit while its definition in the cluster still says ./old.
//  2. It finds other files there, but not the pool workers, and prunes that.
//  3. Its parent updates the definition, and it creates the pool again.
//
// So each such unit of the base is rendered with its old definition and the files of the head. Unlike an
// intermediate state, that needs no rendered base, so it also works against a cluster, and for a removed unit.
func (c *Change) findDroppedByOldDefinitions() error {
	order := apply.NewSyncOrder(c.Units.Base)
	for _, baseUnit := range c.Units.Base {
		if !hasAppliedObjects(baseUnit) || !c.mayEditFilesOf(baseUnit) || !order.MaySyncWithOldDefinition(baseUnit) {
			continue
		}
		withOldDefinition, err := c.renderWithOldDefinition(baseUnit)
		if err != nil {
			return err
		}
		if withOldDefinition == nil || ignoresChartEdits(baseUnit, withOldDefinition) {
			continue
		}
		baseUnit.DroppedByOldDefinition = droppedObjects(baseUnit.Objects, withOldDefinition.Objects)
	}
	return nil
}

func droppedObjects(before, after []*render.Object) map[model.Reference]bool {
	dropped := map[model.Reference]bool{}
	for _, o := range before {
		dropped[o.Reference()] = true
	}
	for _, o := range after {
		delete(dropped, o.Reference())
	}
	return dropped
}

func (c *Change) mayEditFilesOf(baseUnit *target.Unit) bool {
	switch {
	case !c.comparesRevisions:
		return true // the base is no git revision, so any file may have changed
	case baseUnit.Kind == manifest.ApplicationSet.Kind: // its generators may read the names of folders
		return len(c.Files) > 0
	}
	return slices.ContainsFunc(baseUnit.InputFiles, c.fileChanged)
}

// hasAppliedObjects reports whether Flux or Argo CD is known to have applied anything that it could prune.
func hasAppliedObjects(u *target.Unit) bool {
	hasController := u.Definition != nil && u.Definition.Find("spec").Exists() && !u.Undelivered
	isRendered := !u.Pending
	return hasController && isRendered && len(u.Objects) > 0
}

// ignoresChartEdits reports whether a HelmRelease is not upgraded because its chart's version is unchanged.
func ignoresChartEdits(baseUnit *target.Unit, withOldDefinition *render.Unit) bool {
	chart := baseUnit.Definition.Find("spec", "chart", "spec")
	if !chart.Exists() || chart.Find("reconcileStrategy").Text() == "Revision" {
		return false
	}
	return baseUnit.ChartVersion == withOldDefinition.ChartVersion
}

// renderWithOldDefinition renders the files of the head with a definition of the base. It returns nil
// if that does not build or is not synced, or if the unit reads nothing of this repository.
func (c *Change) renderWithOldDefinition(baseUnit *target.Unit) (*render.Unit, error) {
	hasFilesOfHead := len(c.head.Graphs) > 0
	if headUnit := baseUnit.OtherSide; headUnit != nil && !hasFilesOfHead {
		return headUnit.Unit, nil // inside Flux or Argo CD, only the output of the new definition is available
	}
	key := oldDefinitionKey(baseUnit)
	if u, known := c.oldDefinitionRenders[key]; known {
		return u, nil
	}
	u, err := c.head.renderDefinition(baseUnit)
	if c.oldDefinitionRenders == nil {
		c.oldDefinitionRenders = map[string]*render.Unit{}
	}
	c.oldDefinitionRenders[key] = u
	return u, err
}

func oldDefinitionKey(baseUnit *target.Unit) string {
	return baseUnit.Key() + baseUnit.ManagementClusterPath + baseUnit.ChangeDigest
}

// renderDefinition renders the files of s with the definition and sources that a unit has in the base.
func (s *Side) renderDefinition(baseUnit *target.Unit) (*render.Unit, error) {
	isSameUnit := func(u *render.Unit) bool { return u.ID == baseUnit.ID }
	// A folder that the change empties has no input files left. Whoever syncs by hand sees that all would be pruned.
	mayBeEmptied := len(baseUnit.InputFiles) > 0 && !apply.SyncsOnlyOnRequest(baseUnit)
	readsRepository := func(u *render.Unit) bool { return isSameUnit(u) && (mayBeEmptied || len(u.InputFiles) > 0) }
	for _, g := range s.Graphs { // one for each repository
		graph, err := g.Renderer.Graph(s.ctx, withOnlyDefinition(g.Input, baseUnit))
		if err != nil {
			return nil, err
		}
		side := &Side{Graphs: []*render.Graph{graph}}
		if err := side.renderPending(readsRepository); err != nil {
			return nil, err
		}
		for _, u := range side.Units() {
			if isSameUnit(u) && wouldBuild(u) && !apply.SkipsOutput(u) {
				return u, nil
			}
		}
	}
	return nil, nil
}

// withOnlyDefinition returns an input with the same files, which are not searched for units. The renderer
// gets only the definition of u, and the objects that it reads.
func withOnlyDefinition(in render.Input, u *target.Unit) render.Input {
	in.Paths, in.Kustomization, in.Releases = nil, "", nil
	in.Objects = append(objectsReadBy(u), u.Definition.Object)
	// The definition is now in no folder, so it must keep its root, unless only the base has that folder.
	if roots := u.SourceRoots(); len(roots) > 0 && slices.Contains(in.Roots, roots[0]) {
		in.Roots = roots
	}
	// The renderer tolerates missing files unless it has an Other revision to compare with. Here they
	// must break the build.
	in.Other = cmp.Or(in.Other, in.Tree)
	return in
}

// objectsReadBy lists the sources, ConfigMaps and Secrets of a unit.
func objectsReadBy(baseUnit *target.Unit) []*model.Object {
	u := baseUnit
	if baseUnit.FromCluster && baseUnit.OtherSide != nil {
		u = baseUnit.OtherSide // only rendering finds them, and a unit from a cluster is not rendered
	}
	var out []*model.Object
	for _, provider := range lists.Distinct(u.Providers) { // the units that deliver such objects
		for _, o := range provider.Objects {
			mayAssembleSource := o.GroupKind() == manifest.ArtifactGenerator // u names only its artifact
			if slices.Contains(u.LookedUpObjects, o.Reference()) || mayAssembleSource {
				out = append(out, o.Object)
			}
		}
	}
	return out
}

// wouldBuild reports whether the controller's build would succeed, which it needs in order to prune.
func wouldBuild(u *render.Unit) bool {
	switch {
	case u.Rendered(): // completely
		return true
	case u.Pending, len(u.Objects) == 0:
		return false
	}
	// Some parts are missing here, such as a remote base, but the controller may get them.
	return !slices.ContainsFunc(u.Gaps, func(gap render.Gap) bool { return gap.Cause.FailsForReal() })
}
