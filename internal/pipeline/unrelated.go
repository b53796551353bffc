package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/unicode17"
)

// With --unrelated, a user claims that a remote chart or source has no pools, so the first comparison does
// not download it. If the change edits such a unit, as by raising the chart version of a HelmRelease, the
// caller can test the claim: ChangedSkippedUnits finds those units, and CompareAgain with Downloading
// uses their charts.

// ChangedSkippedUnits lists the units of head and base that were not downloaded, and whose output may change.
func (c *Change) ChangedSkippedUnits() []*render.Unit {
	renderedRepositories := c.head.Graphs
	if !c.HasBase() || len(renderedRepositories) == 0 {
		return nil
	}
	units := target.DeliveredUnits(slices.Concat(c.Units.Head, c.Units.Base))
	return lists.FilterMap(units, func(u *target.Unit) (*render.Unit, bool) {
		return u.Unit, u.SelectedOnEitherSide() && u.SkippedDownload() && c.skippedContentChanges(u)
	})
}

func (c *Change) skippedContentChanges(u *target.Unit) bool {
	if c.BaseIsPlain() { // The base is a cluster or a dump.
		return !isUnchangedInCluster(u, c.base.Plain)
	}
	isAddedOrRemoved := u.OtherSide == nil // OtherSide is the same unit in the other revision
	objectsMayBeDeleted := !u.DeletionRisk.IsZero()
	if isAddedOrRemoved || objectsMayBeDeleted {
		return true
	}
	sameGitRefs := slices.Equal(u.Revisions, u.OtherSide.Revisions)
	// A gap stands for the missing download, and has a digest of its inputs, such as version and values.
	return !sameGitRefs || !slices.EqualFunc(u.Gaps, u.OtherSide.Gaps, render.Gap.Equal)
}

// isUnchangedInCluster reports whether a cluster or dump has the same spec, values and sources for a unit's
// Definition, such as its HelmRelease. It is false for a unit that reads files in git, which a cluster lacks.
func isUnchangedInCluster(u *target.Unit, cluster *model.Snapshot) bool {
	if u.Definition == nil || len(u.InputFiles) > 0 {
		return false
	}

	for _, o := range append(objectsReadBy(u), u.Definition.Object) {
		stored, found := cluster.Get(o.GroupKind(), o.Namespace, o.Name)
		if !found && o.Kind == "HelmRepository" {
			continue // it selects neither a version nor values
		}
		if !found || contentWithoutDefaults(stored) != contentWithoutDefaults(o) {
			return false
		}
	}
	return true
}

// fluxDefaults are the fields that the API server adds to the objects of Flux.
var fluxDefaults = map[string]string{"reconcileStrategy": "ChartVersion", "version": "*", "force": "false", "provider": "generic", "timeout": "60s"}

// contentWithoutDefaults returns a digest of an object's spec and data. The defaults are omitted at any
// depth, so spec.values is added again in full: a "timeout: 60s" there is the user's own.
func contentWithoutDefaults(o *model.Object) string {
	isDefault := func(field string, v model.Value) bool {
		text, hasDefault := fluxDefaults[field]
		return hasDefault && v.Text() == text
	}
	spec := o.Find("spec").Canonical(isDefault)
	return manifest.Hash(spec, manifest.Canonical(o.Find("spec", "values")), unicode17.Quote(manifest.DecodedData(o)))
}

// Downloading rebuilds a graph with the remote content of some units.
func Downloading(units []*render.Unit) Rebuild {
	return func(g *render.Graph) (*render.Graph, error) { return g.WithDownloads(units) }
}
