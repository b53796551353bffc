package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// digest identifies the state that an approval is for. It depends on the manifest alone, so that CI and
// a preflight in the cluster agree, and on no value of a Secret.
func (r objectReporter) digest(mgmt management.Cluster, c *objectChange) string {
	first := r.digestOfFirstDefinition(mgmt, c)
	if others := r.otherDefinitions(c); len(others) > 0 {
		return manifest.Hash(append(others, first)...)
	}
	return first
}

// digestOfFirstDefinition returns the digest of a deletion, or else of the first definition that is edited.
func (r objectReporter) digestOfFirstDefinition(mgmt management.Cluster, c *objectChange) string {
	ref := c.object().Reference()
	if c.action == deleted {
		return manifest.Hash("removed", ref.Group, ref.Kind, ref.Namespace, ref.Name)
	}
	written, inputDigests := asWritten(mgmt, c)
	parts := []string{ref.Group, ref.Kind, ref.Namespace, ref.Name, written.PublicContent()}
	// Stored approvals of a new spec have no such labels in their digests.
	editsOnlyMetadata := !c.mayChangeInvisibly() && !slices.ContainsFunc(c.fields, func(f field) bool { return f.path[0] != "metadata" })
	var metadata []string
	for _, section := range []string{"labels", "annotations"} {
		for key, value := range written.Find("metadata", section).Fields() {
			isHazard := section == "labels" && editsOnlyMetadata && slices.Contains(c.hazardousLabels, key)
			if isHazard || c.mayHaveEffect(field{path: []string{"metadata", section, key}}) {
				metadata = append(metadata, key+"="+value.Text())
			}
		}
	}
	parts = append(parts, lists.SortedUnique(metadata)...)
	for _, path := range slices.Sorted(maps.Keys(inputDigests)) {
		parts = append(parts, path, inputDigests[path])
	}
	return manifest.Hash(lists.Map(parts, r.mask)...)
}

// otherDefinitions returns what the digest lacks if one target defines an object several times: the public content
// of further edited manifests, or the folders that lose theirs.
func (r objectReporter) otherDefinitions(c *objectChange) []string {
	o := c.outcome.Whole()
	if o == nil || c.action == deleted && o.MayBeDeleted() {
		return nil
	}
	contents := lists.Distinct(lists.Map(editedDefinitions(o), func(rendered target.DeliveredObject) string {
		return r.mask(rendered.PublicContent() + manifest.Canonical(rendered.Find("metadata", "labels")))
	}))
	if c.action != deleted {
		return contents[min(1, len(contents)):]
	}
	return append(contents, lists.FilterMap(o.Definitions(), func(d *apply.Outcome) (string, bool) {
		if !d.MayBeDeleted() || d.Role == target.SpareCopy || len(d.RenderedInBase) == 0 {
			return "", false
		}
		return d.RenderedInBase[0].Unit.ManagementClusterPath, true
	})...)
}

// editedDefinitions lists the new and edited definitions of an object in the head. It leaves out the unchanged ones,
// since a run on one folder may not see them. It also leaves out an Application of the same name that an
// ApplicationSet generates.
func editedDefinitions(o *apply.Outcome) []target.DeliveredObject {
	isUnchanged := map[target.DeliveredObject]bool{}
	for _, d := range o.Definitions() {
		if len(d.RenderedInHead) > 0 && len(d.RenderedInBase) > 0 {
			head, base := d.RenderedInHead[0], d.RenderedInBase[0]
			isUnchanged[head] = isUnchanged[head] || head.Unit.OtherSide == base.Unit && manifest.Equal(head.Object.Object, base.Object.Object)
		}
	}
	return lists.Filter(o.RenderedInHead, func(head target.DeliveredObject) bool { return isWritten(head) && !isUnchanged[head] })
}

// digestAsUnit returns the digest under which git approves the edit of a ManifestWork or the like. There it is
// a unit, whereas a cluster, and Argo CD in a Job, give only the object.
func digestAsUnit(mgmt management.Cluster, c *objectChange) string {
	if !c.losesLastPool() {
		written, _ := asWritten(mgmt, c)
		return render.ApprovalDigestOfSpec(written)
	}
	// This is gaps.BaseApprovalDigest. The digest of a wrapper without pools has only its identity.
	id := render.ID{Kind: c.new.Kind, Namespace: c.new.Namespace, Name: c.new.Name}
	withoutPools := manifest.Hash(id.Key(), render.DestinationOf(c.new))
	return manifest.Hash(render.ApprovalDigestOfSpec(&render.Object{Object: c.old}), withoutPools)
}

// asWritten returns a desired object without what the API server adds to it, and digests for its unreadable fields.
func asWritten(mgmt management.Cluster, c *objectChange) (*render.Object, map[string]string) {
	ref := c.new.Reference()
	if o := c.outcome.Whole(); o != nil && len(o.RenderedInHead) > 0 {
		rendered := o.RenderedInHead[0]
		if edited := editedDefinitions(o); len(edited) > 0 {
			rendered = edited[0]
		}
		written := *rendered.Object
		written.Object = manifest.AsKustomizeReads(written.Object)
		return &written, pipeline.UnreadableFieldDigests(rendered)
	}
	return &render.Object{Object: manifest.AsKustomizeReads(cmp.Or(mgmt.Written.Find(ref), c.new))}, nil
}
