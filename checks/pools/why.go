package pools

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// addCauses adds the fields for which machines are replaced to p.Why. If a field names another
// template, Cause.Via lists the fields in which the two templates differ.
func (p *Pool) addCauses(differences []engine.Difference) {
	for _, d := range differences {
		c := p.cause(d)
		if ref, ok := templateRefPath(d.Path); ok {
			c.Via = p.templateContentDifferences(ref, d)
		}
		p.Why = append(p.Why, c)
	}
}

// templateRefPath turns a path such as "spec.infrastructureRef.name" into that of the reference.
func templateRefPath(path string) (ref string, ok bool) {
	ref, ok = strings.CutSuffix(path, ".name")
	return ref, ok && strings.HasSuffix(ref, "Ref")
}

func (p *Pool) cause(d engine.Difference) Cause {
	c := causeAt(p.Object, d.Path)
	c.From = d.From
	c.To = d.To
	c.AskedBy = p.topologyVersionEditor(d.Path)
	return c
}

// topologyVersionEditor returns who wrote the pool's version in the Cluster's topology, or nil. Other
// fields have no single author, since they come from the class and variables together.
func (p *Pool) topologyVersionEditor(path string) *Editor {
	hasTopology := p.cluster != nil && p.cluster.Get("spec", "topology").Exists()
	if !hasTopology || !strings.HasSuffix(path, "spec.version") {
		return nil
	}
	if pin := p.versionPin(); pin.Exists() {
		return lastEditor(p.cluster, pin.Path())
	}
	return lastEditor(p.cluster, "spec.topology.version")
}

// v1beta1Paths rewrites the v1beta2 paths of fields that moved.
var v1beta1Paths = strings.NewReplacer(
	"spec.machineTemplate.spec.infrastructureRef", "spec.machineTemplate.infrastructureRef",
	"spec.rollout.after", "spec.rolloutAfter", "spec.rollout.before", "spec.rolloutBefore",
)

// fieldAt returns the field at a v1beta2 path from an object of either API version.
func fieldAt(o *model.Object, path string) model.Value {
	if v := o.Follow(path); v.Present() {
		return v
	}
	return o.Follow(v1beta1Paths.Replace(path))
}

// templateContentDifferences returns the fields in which the old and the new template differ, if the
// input has both.
func (p *Pool) templateContentDifferences(path string, d engine.Difference) []string {
	gk := model.RefKind(fieldAt(p.Object, path))
	old, hasOld := p.input.Get(gk, p.Namespace, d.From)
	wanted, hasWanted := p.input.Get(gk, p.Namespace, d.To)
	if !hasOld || !hasWanted {
		return nil
	}
	return contentDifferences(old, wanted)
}

// contentDifferences returns only the paths in which two templates differ, because the values may be
// secret.
func contentDifferences(old, wanted *model.Object) []string {
	list := engine.Differences("spec", poolspec.DecodeObject(old)["spec"], poolspec.DecodeObject(wanted)["spec"])
	return lists.Map(list, func(d engine.Difference) string { return d.Path })
}

func causeAt(o *model.Object, path string) Cause {
	return Cause{Cause: rollout.Cause{Path: path, Position: o.At(fieldAt(o, path))}, By: lastEditor(o, path)}
}
