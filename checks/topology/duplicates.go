package topology

import (
	"encoding/binary"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Fleets often have one manifest under many names. Only one representative of such duplicate
// Clusters is evaluated, and its results are copied to the others.

// changeBuilder pairs new Clusters with their old versions.
type changeBuilder struct {
	Input
	*inventory
	oldestRelease, newestRelease install.Release // of the Cluster API controllers in the input and the base
	// representatives holds the first change with each fingerprint.
	representatives map[string]*Change
	fingerprint     []byte
	// classes caches the ClusterClasses, which Clusters share.
	classes map[*model.Object]*Class
}

// changeFor returns the Change of a Cluster, or nil if it has no topology.
func (builder *changeBuilder) changeFor(o, old *model.Object) *Change {
	if !builder.computeFingerprint(o, old) {
		return builder.newChange(o, old)
	}
	representative, seen := builder.representatives[string(builder.fingerprint)]
	if !seen {
		representative = builder.newChange(o, old)
		builder.representatives[string(builder.fingerprint)] = representative
		return representative
	}
	if representative == nil {
		return nil
	}
	return representative.duplicateFor(o, old)
}

// computeFingerprint sets builder.fingerprint from the class and both manifests, without their names.
// It returns false if more than the manifests is known about the Cluster, which then must be evaluated
// by itself.
func (builder *changeBuilder) computeFingerprint(o, old *model.Object) (ok bool) {
	class := readClass(o, o.Get("spec", "topology")).String()
	builder.fingerprint = append(append(builder.fingerprint[:0], class...), 0)
	// Mark appends the manifest without its name and the given values.
	builder.fingerprint, ok = o.Mark(builder.fingerprint, o.Get("spec", "clusterNetwork"))
	if !ok || old == nil {
		return ok
	}
	if builder.live || builder.hasRelatedObjects(o) || builder.base.Proves() { // Proves: the base shows that some objects do not exist
		return false
	}

	// Positions in findings can only be translated if both manifests have the same relative location.
	builder.fingerprint = binary.AppendVarint(strconv.AppendBool(builder.fingerprint, old.Origin.File == o.Origin.File), int64(old.Line()-o.Line()))
	builder.fingerprint, ok = old.Mark(builder.fingerprint)
	return ok
}

// duplicateFor returns a copy of the change for another Cluster with the same fingerprint.
func (c *Change) duplicateFor(o, old *model.Object) *Change {
	cluster := *c.New
	cluster.Object = o
	cluster.ref = o.Ref()

	out := *c
	out.New = &cluster
	out.representative = c
	out.representativeManifests = model.Twins{{From: c.New.Object, To: o}} // to move findings to o's file and lines
	if c.Old != nil {                                                      // a Cluster that had no topology is not compared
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

// EvaluateAll evaluates changes in parallel, once for each representative. It returns an outcome for
// each change, without findings and notes. Those are merged, in the order of changes, in the second result.
func EvaluateAll(changes []*Change) ([]Outcome, model.Result) {
	e := NewEvaluator()
	out := make([]Outcome, len(changes))
	firstIndex := map[*Change]int{}
	for i, c := range changes {
		if _, seen := firstIndex[c.Judged()]; !seen {
			firstIndex[c.Judged()] = i
		}
	}

	parallel.Each(parallel.Processors, changes, func(i int, c *Change) {
		if firstIndex[c.Judged()] == i {
			out[i] = e.Evaluate(c.Judged())
		}
	})

	findings, notes := 0, 0
	for _, c := range changes {
		representative := &out[firstIndex[c.Judged()]]
		findings += len(representative.Findings)
		notes += len(representative.NotEvaluated)
	}
	all := model.Result{Findings: make([]model.Finding, 0, findings), NotEvaluated: make([]model.NotEvaluated, 0, notes)}
	for i, c := range changes {
		out[i] = out[firstIndex[c.Judged()]]
		if c.representative == nil {
			all.Merge(out[i].Result)
		} else {
			c.copyResult(out[i].Result, &all)
		}
	}

	for i := range out {
		out[i].Result = model.Result{}
	}
	return out, all
}

// Judged returns the change that is evaluated for c: its representative, or c itself.
func (c *Change) Judged() *Change {
	if c.representative != nil {
		return c.representative
	}
	return c
}
