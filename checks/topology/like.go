package topology

import (
	"encoding/binary"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Fleets are often one manifest under many names. One Cluster of each kind is judged, and
// what is said of it holds for the others.

// matcher joins Clusters with their bases.
type matcher struct {
	Input
	*inventory
	release, newestRelease install.Release
	// first are the changes that others can follow, by their marks.
	first map[string]*Change
	mark  []byte
	// classes are those that were read, which Clusters share.
	classes map[*model.Object]*Class
}

// change is nil for Clusters without a topology.
func (m *matcher) change(o, old *model.Object) *Change {
	if !m.marked(o, old) {
		return m.newChange(o, old)
	}
	first, seen := m.first[string(m.mark)]
	if !seen {
		first = m.newChange(o, old)
		m.first[string(m.mark)] = first
		return first
	}
	if first == nil {
		return nil
	}
	return first.follower(o, old)
}

// marked sets the mark. It is false for a Cluster of which more is known than its manifests.
func (m *matcher) marked(o, old *model.Object) (ok bool) {
	class := readClass(o, o.Get("spec", "topology")).String()
	m.mark = append(append(m.mark[:0], class...), 0)
	if m.mark, ok = o.Mark(m.mark, o.Get("spec", "clusterNetwork")); !ok || old == nil {
		return ok
	}
	if m.live || m.observed(o) || m.base.Proves() {
		return false
	}
	m.mark = binary.AppendVarint(strconv.AppendBool(m.mark, old.Origin.File == o.Origin.File), int64(old.Line()-o.Line()))
	m.mark, ok = old.Mark(m.mark)
	return ok
}

// follower is the change of a Cluster with the same mark.
func (c *Change) follower(o, old *model.Object) *Change {
	out, cluster := *c, *c.New
	cluster.Object, cluster.ref = o, o.Ref()
	out.New, out.first = &cluster, c
	out.twins = model.Twins{{From: c.New.Object, To: o}}
	if c.Old != nil { // a Cluster that had no topology is not compared
		out.twins = append(out.twins, model.Twin{From: c.Old.Object, To: old})
	}
	return &out
}

// says adds what is said of the first one as said of a follower.
func (c *Change) says(first model.Result, to *model.Result) {
	ref := c.New.Ref()
	for _, f := range first.Findings {
		to.Findings = append(to.Findings, c.twins.Finding(f, ref))
	}
	for _, n := range first.NotEvaluated {
		if n.Object != nil {
			n.Object = ref
		}
		to.NotEvaluated = append(to.NotEvaluated, n)
	}
}

// EvaluateAll judges changes side by side, and puts what is said of them together. The
// answers do not depend on the number of workers.
func EvaluateAll(changes []*Change) ([]Outcome, model.Result) {
	e := NewEvaluator()
	out, at := make([]Outcome, len(changes)), map[*Change]int{}
	for i, c := range changes {
		if _, seen := at[c.Judged()]; !seen {
			at[c.Judged()] = i
		}
	}
	parallel.Each(parallel.Processors, changes, func(i int, c *Change) {
		if at[c.Judged()] == i {
			out[i] = e.Evaluate(c.Judged())
		}
	})
	findings, missing := 0, 0
	for _, c := range changes {
		first := &out[at[c.Judged()]]
		findings, missing = findings+len(first.Findings), missing+len(first.NotEvaluated)
	}
	all := model.Result{Findings: make([]model.Finding, 0, findings), NotEvaluated: make([]model.NotEvaluated, 0, missing)}
	for i, c := range changes {
		if out[i] = out[at[c.Judged()]]; c.first == nil {
			all.Merge(out[i].Result)
		} else {
			c.says(out[i].Result, &all)
		}
	}
	for i := range out {
		out[i].Result = model.Result{}
	}
	return out, all
}

// Judged is the change whose answer holds for this one.
func (c *Change) Judged() *Change {
	if c.first != nil {
		return c.first
	}
	return c
}
