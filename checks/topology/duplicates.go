package topology

import (
	"encoding/binary"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Fleets often have one manifest under many names. If edge-1 to edge-500 differ only in their names and
// networks, and get the same edit, the rules run only for edge-1. It is the representative of the other
// Clusters, its duplicates, which get copies of its findings with their own names and positions.

// changeFor returns the Change of a Cluster, or nil if it has no topology.
func (builder *changeBuilder) changeFor(o, old *model.Object) *Change {
	fingerprint, shareable := builder.appendFingerprint(builder.fingerprintBuffer[:0], o, old)
	builder.fingerprintBuffer = fingerprint
	if !shareable {
		return builder.newChange(o, old)
	}
	representative, seen := builder.representatives[string(fingerprint)]
	if !seen {
		representative = builder.newChange(o, old)
		builder.representatives[string(fingerprint)] = representative
		return representative
	}
	if representative == nil {
		return nil
	}
	return representative.duplicateFor(o, old)
}

// appendFingerprint appends all that the findings about a Cluster depend on: its class, and its new and
// old manifest without their names. shareable is false if they may depend on more, such as its Machines.
func (builder *changeBuilder) appendFingerprint(buffer []byte, o, old *model.Object) (fingerprint []byte, shareable bool) {
	buffer = append(buffer, readClass(o, o.Get("spec", "topology")).String()...)
	buffer = append(buffer, 0)
	ignored := o.Get("spec", "clusterNetwork")
	buffer, shareable = o.Mark(buffer, ignored) // Mark appends the fingerprint of one manifest.
	if !shareable || old == nil {
		return buffer, shareable
	}
	if builder.inventory.knowsMoreThanManifest(o) {
		return buffer, false
	}
	// Positions in findings can only be translated if both manifests have the same relative location.
	buffer = strconv.AppendBool(buffer, old.Origin.File == o.Origin.File)
	buffer = binary.AppendVarint(buffer, int64(old.Line()-o.Line()))
	return old.Mark(buffer)
}

// duplicateFor returns a copy of the change for another Cluster with the same fingerprint.
func (c *Change) duplicateFor(o, old *model.Object) *Change {
	cluster := *c.New
	cluster.Object = o
	cluster.ref = o.Ref()

	out := *c
	out.New = &cluster
	out.representative = c
	// A Twin translates a position in the representative's manifest to one in the duplicate's.
	out.representativeManifests = model.Twins{{From: c.New.Object, To: o}}
	if c.Old != nil {
		out.representativeManifests = append(out.representativeManifests, model.Twin{From: c.Old.Object, To: old})
	}
	return &out
}

// copyResult adds the representative's findings and notes to another result, rewritten for c's Cluster.
func (c *Change) copyResult(representative model.Result, to *model.Result) {
	ref := c.New.Ref()
	for _, f := range representative.Findings {
		to.Findings = append(to.Findings, c.representativeManifests.Finding(f, ref))
	}
	for _, n := range representative.NotEvaluated {
		if n.Object != nil {
			n.Object = ref
		}
		to.NotEvaluated = append(to.NotEvaluated, n)
	}
}
