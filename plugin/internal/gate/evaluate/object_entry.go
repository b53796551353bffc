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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// objectEntries lists changed objects in the result.
type objectEntries struct {
	digests *unitDigests
	mask    func(string) string
	// approvedWithUnits need no approval of their own.
	approvedWithUnits map[objectKey]bool
}

// classEditsOfUnits are the edits of classes that are a part of the approval of units which may
// hold their Clusters.
func classEditsOfUnits(gaps []Gap) map[objectKey]bool {
	out := map[objectKey]bool{}
	for _, g := range lists.Filter(gaps, Gap.Blocks) {
		for _, edit := range g.classes {
			out[objectKey{edit.Object.Reference(), edit.Target}] = true
		}
	}
	return out
}

// of gives an object its disposition, and an unaccounted one the subject to approve.
func (e objectEntries) of(c *objectChange, j judgement) Change {
	sides := j.sides
	o := c.object()
	out := Change{Type: Object, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Target: sides.Delivery.Folder, Position: c.position(), object: o}
	out.Disposition, out.Reason = dispositionOf(c, j.controllers)
	if out.Disposition != Unaccounted {
		return out
	}
	how := reviewIt
	needsUsers := c.action == updated && c.rollsUsers()
	if needsUsers && !c.versioned {
		how = "use --base live, or add the Clusters or pools that reference it with --filename; or " + reviewIt
	}
	out.Reason += classElsewhere(sides, j.Clusters, o)
	if e.approvedWithUnits[objectKeyOf(sides, o.Reference())] {
		return out
	}
	out.subject = &subject{coveredBy: e.deliveringUnit(sides, o), Unit: gate.Unit{
		Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Target: sides.Delivery.Folder, Object: o, Position: out.Position,
		Message: out.Title() + ": " + out.Reason, How: how, Digest: e.digest(sides, c),
	}}
	if c.new != nil {
		out.subject.annotation, _ = c.new.Annotation(gate.AllowAnnotation)
	}
	return out
}

// position is that of the first field that may matter.
func (c *objectChange) position() model.Position {
	for _, f := range c.fields {
		if c.mayAct(f) && !c.harmlessField(f) {
			return c.new.At(f.new)
		}
	}
	o := c.object()
	return o.At(o.Get("metadata", "name"))
}

// classElsewhere tells of a Cluster that looks for a class of this name in another namespace.
func classElsewhere(sides scope.Sides, clusters []upgrade.Judged, class *model.Object) string {
	if class.GroupKind() != manifest.ClusterClass {
		return ""
	}
	for _, c := range clusters {
		wanted := model.ClassOf(c.New.Object)
		if wanted.Name == class.Name && sides.Latest(wanted) == nil {
			return "; Cluster " + c.New.Namespace + "/" + c.New.Name + " looks for a class of this name in namespace " + wanted.Namespace
		}
	}
	return ""
}

// digest identifies the state that an approval is for. It depends on the manifest alone, so
// that CI and a hook agree, and on no value of a Secret.
func (e objectEntries) digest(sides scope.Sides, c *objectChange) string {
	ref := c.object().Reference()
	if c.action == deleted {
		return manifest.Hash("removed", ref.Group, ref.Kind, ref.Namespace, ref.Name)
	}
	written := &render.Object{Object: cmp.Or(scope.Find(ref, sides.Written), c.new)}
	if o := sides.Delivery.Outcome(ref); o != nil && len(o.Head) > 0 {
		written = o.Head[0].Object
	}
	parts := []string{ref.Group, ref.Kind, ref.Namespace, ref.Name, written.PublicContent()}
	var metadata []string
	for _, section := range []string{"labels", "annotations"} {
		for key, value := range written.Find("metadata", section).Fields() {
			if c.mayAct(field{path: []string{"metadata", section, key}}) {
				metadata = append(metadata, key+"="+value.Text())
			}
		}
	}
	parts = append(parts, lists.Set(metadata)...)
	_, tokens := sides.Delivery.Written(ref)
	for _, path := range slices.Sorted(maps.Keys(tokens)) {
		parts = append(parts, path, tokens[path])
	}
	return manifest.Hash(lists.Map(parts, e.mask)...)
}

// deliveringUnit is the unit whose approval covers an object: it may not have rendered
// where the approval was recorded.
func (e objectEntries) deliveringUnit(sides scope.Sides, object *model.Object) []gate.Unit {
	o := sides.Delivery.Outcome(object.Reference())
	if o == nil {
		return nil
	}
	members := slices.Concat(o.Head, o.Base)
	if len(members) == 0 || members[0].Unit.Definition == nil {
		return nil
	}
	u := members[0].Unit
	return []gate.Unit{{Kind: u.Kind, Namespace: u.Namespace, Name: u.Name, Target: u.Environment, Digest: e.digests.of(sides.Delivery.Folder, u.Key())}}
}
