package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// digest identifies the state that an approval is for. It depends on the manifest alone, so that CI and
// a preflight in the cluster agree, and on no value of a Secret.
func (r objectReporter) digest(mgmt management.Cluster, c *objectChange) string {
	ref := c.object().Reference()
	if len(c.copies) > 0 {
		contents := lists.Map(c.copies, func(o target.DeliveredObject) string {
			return r.mask(o.PublicContent() + manifest.Canonical(o.Find("metadata", "labels")))
		})
		return manifest.Hash(append([]string{ref.Group, ref.Kind, ref.Namespace, ref.Name}, contents...)...)
	}
	if c.action == deleted {
		return manifest.Hash("removed", ref.Group, ref.Kind, ref.Namespace, ref.Name)
	}
	written := asWritten(mgmt, c.new)
	parts := []string{ref.Group, ref.Kind, ref.Namespace, ref.Name, written.PublicContent()}
	var metadata []string
	for _, section := range []string{"labels", "annotations"} {
		for key, value := range written.Find("metadata", section).Fields() {
			if c.mayHaveEffect(field{path: []string{"metadata", section, key}}) {
				metadata = append(metadata, key+"="+value.Text())
			}
		}
	}
	parts = append(parts, lists.SortedUnique(metadata)...)
	_, inputDigests := mgmt.Scope.AsRendered(ref)
	for _, path := range slices.Sorted(maps.Keys(inputDigests)) {
		parts = append(parts, path, inputDigests[path])
	}
	return manifest.Hash(lists.Map(parts, r.mask)...)
}

// digestAsUnit returns the digest under which git approves the edit of a ManifestWork or the like. There it is
// a unit, whereas a cluster, and Argo CD in a Job, give only the object.
func digestAsUnit(mgmt management.Cluster, c *objectChange) string {
	if !c.losesLastPool() {
		return render.ApprovalDigestOfSpec(asWritten(mgmt, c.new))
	}
	// This is baseApprovalDigest. The digest of a wrapper without pools has only its identity.
	id := render.ID{Kind: c.new.Kind, Namespace: c.new.Namespace, Name: c.new.Name}
	withoutPools := manifest.Hash(id.Key(), render.DestinationOf(c.new))
	return manifest.Hash(render.ApprovalDigestOfSpec(&render.Object{Object: c.old}), withoutPools)
}

// asWritten returns a desired object without what the API server adds to it.
func asWritten(mgmt management.Cluster, desired *model.Object) *render.Object {
	ref := desired.Reference()
	if o := mgmt.Scope.Outcome(ref); o != nil && len(o.RenderedInHead) > 0 {
		written := *o.RenderedInHead[0].Object
		written.Object = manifest.AsKustomizeReads(written.Object)
		return &written
	}
	return &render.Object{Object: manifest.AsKustomizeReads(cmp.Or(management.Find(ref, mgmt.Written), desired))}
}
