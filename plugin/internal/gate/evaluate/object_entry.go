package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

type objectReporter struct {
	digests *unitDigests
	mask    func(string) string
	// approvedWithUnits are the objects that the approval of a unit covers.
	approvedWithUnits map[objectKey]bool
}

// classEditsOfUnits returns the edited ClusterClasses and templates that are part of the approval of an
// unrendered unit, because that unit may contain their Clusters.
func classEditsOfUnits(gaps []Gap) map[objectKey]bool {
	out := map[objectKey]bool{}
	for _, g := range lists.Filter(gaps, Gap.Blocks) {
		for _, edit := range g.classEdits {
			out[objectKey{edit.Object.Reference(), edit.Target}] = true
		}
	}
	return out
}

// toChange returns an object's entry with its disposition (whether and why it passes). An unaccounted
// object also gets the subject that an approval must name.
func (e objectReporter) toChange(c *objectChange, evaluated mgmtResult) Change {
	mgmt := evaluated.mgmt
	o := c.object()
	out := Change{Type: Object, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Target: mgmt.SyncPlan.Folder, Position: c.position(), object: o}
	out.Disposition, out.Reason = dispositionOf(c, evaluated.controllers)
	if out.Disposition != Unaccounted {
		return out
	}

	how := reviewAdvice
	lacksPoolsThatUseIt := c.action == updated && c.mayRollUsers()
	if lacksPoolsThatUseIt && !c.kappVersioned {
		how = "use --base live, or add the Clusters or pools that use this object with --filename; or " + reviewAdvice
	}
	out.Reason += wrongNamespaceHint(mgmt, evaluated.Clusters, o)
	if e.approvedWithUnits[objectKeyOf(mgmt, o.Reference())] {
		return out
	}
	out.needed = &neededApproval{coveredBy: e.deliveringUnit(mgmt, o), request: approvalRequest{
		Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Target: mgmt.SyncPlan.Folder, Object: o, Position: out.Position,
		Message: out.Title() + ": " + out.Reason, Note: out.Reason, How: how, Digest: e.digest(mgmt, c),
	}}
	if findingNeedsFolder(o.Reference(), mgmt.SyncPlan.Ambiguous) {
		out.needed.request.Folder = mgmt.SyncPlan.Folder
	}
	if c.new != nil {
		out.needed.annotation, _ = c.new.Annotation(gate.AllowAnnotation)
	}
	return out
}

// position returns where the first changed field that may matter is, or else the object's name.
func (c *objectChange) position() model.Position {
	for _, f := range c.fields {
		if c.mayHaveEffect(f) && !c.isHarmlessField(f) {
			return c.new.At(f.new)
		}
	}
	o := c.object()
	return o.At(o.Get("metadata", "name"))
}

// wrongNamespaceHint names a Cluster that looks for a ClusterClass of this name in another namespace, or returns "".
func wrongNamespaceHint(mgmt management.Cluster, clusters []upgrade.Judged, class *model.Object) string {
	if class.GroupKind() != manifest.ClusterClass {
		return ""
	}
	for _, c := range clusters {
		wanted := model.ClassOf(c.New.Object)
		if wanted.Name == class.Name && mgmt.Latest(wanted) == nil {
			return "; Cluster " + c.New.Namespace + "/" + c.New.Name + " looks for a ClusterClass of this name in namespace " + wanted.Namespace
		}
	}
	return ""
}

// digest identifies the state that an approval is for. It depends on the manifest alone, so that CI and
// a preflight in the cluster agree, and on no value of a Secret.
func (e objectReporter) digest(mgmt management.Cluster, c *objectChange) string {
	ref := c.object().Reference()
	if c.action == deleted {
		return manifest.Hash("removed", ref.Group, ref.Kind, ref.Namespace, ref.Name)
	}
	written := &render.Object{Object: cmp.Or(management.Find(ref, mgmt.Written), c.new)}
	if o := mgmt.SyncPlan.Outcome(ref); o != nil && len(o.RenderedInHead) > 0 {
		written = o.RenderedInHead[0].Object
	}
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
	_, inputDigests := mgmt.SyncPlan.AsRendered(ref)
	for _, path := range slices.Sorted(maps.Keys(inputDigests)) {
		parts = append(parts, path, inputDigests[path])
	}
	return manifest.Hash(lists.Map(parts, e.mask)...)
}

// deliveringUnit returns the unit whose approval covers an object, if any. The unit may not have
// rendered where the approval was recorded.
func (e objectReporter) deliveringUnit(mgmt management.Cluster, object *model.Object) []approvalRequest {
	o := mgmt.SyncPlan.Outcome(object.Reference())
	if o == nil {
		return nil
	}
	members := slices.Concat(o.RenderedInHead, o.RenderedInBase)
	if len(members) == 0 || !isControllerManaged(members[0].Unit) {
		return nil
	}
	u := members[0].Unit
	return []approvalRequest{{Kind: u.Kind, Namespace: u.Namespace, Name: u.Name, Target: u.Environment, Digest: e.digests.digestOf(mgmt.SyncPlan.Folder, u.Key())}}
}
