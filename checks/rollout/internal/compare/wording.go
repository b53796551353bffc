package compare

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Label names the pool within its Cluster: "control plane", or the name of its topology entry or object.
// A control plane whose Cluster is unknown has only the name of its object.
func (r Rollout) Label() string {
	switch {
	case r.Pool != "":
		return r.Pool
	case r.IsControlPlane() && r.Cluster != "":
		return "control plane"
	}
	return r.Name
}

// Subject names the machines in findings about their Cluster:
// "MachineDeployment/md-0", or the kind of the control plane.
func (r Rollout) Subject() string {
	if r.Pool == "" {
		return r.Kind
	}
	return r.Kind + "/" + r.Pool
}

// Owner is the Cluster that the machines belong to, or else the namespace.
func (r Rollout) Owner() string { return cmp.Or(r.Cluster, r.Namespace) }

// Cause describes the first cause in a few words, and says whether there are more.
func (r Rollout) Cause() string {
	if r.isExplainedByWhy() {
		return r.Why
	}
	text := r.Because[0].String()
	if r.hasSeveralCauses() {
		text += ", and more"
	}
	return text
}

// isExplainedByWhy reports whether Why says more than the edits in Because do. It says why a pool is
// deleted, and what the edits of a NodePool do to its nodes.
func (r Rollout) isExplainedByWhy() bool {
	if len(r.Because) == 0 {
		return true
	}
	return r.Why != "" && (r.How == Deleted || r.Kind == "NodePool")
}

func (r Rollout) hasSeveralCauses() bool {
	return len(lists.Filter(r.Because, func(c Cause) bool { return !c.Inside })) > 1
}

// Inside returns the causes that are differences between an old template and its replacement.
func (r Rollout) Inside() []Cause {
	return expandPatchEdits(lists.Filter(r.Because, func(c Cause) bool { return c.Inside }))
}

// String is the change in a few words: "spec.version v1.31.4 -> v1.32.1".
func (c Cause) String() string {
	return wording.Edit{Path: c.Path, From: c.From, To: c.To}.String()
}
