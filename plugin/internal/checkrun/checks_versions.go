package checkrun

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	rendering "github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// CheckVersions runs the render check on plain objects, such as the items of the KRM function.
func CheckVersions(head, base []*model.Object) (rendercheck.Result, error) {
	objects := lists.Map(head, func(o *model.Object) objectChange { return objectChange{head: &rendering.Object{Object: o}} })
	found, err := checkVersions(pairByName(objects, base))
	return found.Result, err
}

// versionResult is the result of checkVersions.
type versionResult struct {
	rendercheck.Result
	// These have the checked objects after and before the change, whose annotations may suppress findings.
	headSuppressions, baseSuppressions suppression.RunInputs
}

// checkVersions reports the objects whose content changes while their annotation rollout-pin.dev/render-version
// stays the same. It follows an object whose name changes only in a hash.
func checkVersions(objects []objectChange) (versionResult, error) {
	var out versionResult
	heads := model.NewBuilder()
	bases := model.NewBuilder()
	for _, o := range objects {
		base := o.base
		if base == nil {
			base = rendercheck.Renamed(o.head, o.renameCandidates)
		}

		hadVersion := base != nil && rendercheck.HasVersion(base.Value)
		if !hadVersion && !rendercheck.HasVersion(o.head.Value) {
			continue
		}
		out.Subjects++ // the object counts as examined
		if base == nil {
			continue // a new object may start at any version
		}

		found, err := rendercheck.Object(o.head, base)
		if err != nil {
			return out, err
		}

		// Findings use the new name, so the previous version gets that name too, for looking up
		// suppressions.
		before := *base.Object
		before.Name = o.head.Name
		heads.Add(o.head.Object)
		bases.Add(&before)

		// Several management clusters may have an object of this name, so record which one is meant.
		if o.cluster != (identity.Cluster{}) {
			out.headSuppressions.Identities = append(out.headSuppressions.Identities, identity.Object{Cluster: o.cluster, New: o.head.Object, Old: &before})
			for i := range found.Findings {
				found.Findings[i].Folder = o.cluster.Name()
				found.Findings[i].ManagementCluster = o.cluster.Name()
			}
		}
		out.Merge(found)
	}

	out.headSuppressions.Snapshots = []*model.Snapshot{heads.Snapshot()}
	out.baseSuppressions.Snapshots = []*model.Snapshot{bases.Snapshot()}
	return out, nil
}
