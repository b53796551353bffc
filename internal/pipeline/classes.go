package pipeline

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ClassEdit is a changed spec of a ClusterClass, or of one of its templates.
type ClassEdit struct {
	Target      target.Key
	Old, Object *model.Object
	// WhyMayChange, if set, says why the object may change in a way that cannot be seen.
	WhyMayChange string
	// Digest identifies the new spec without the values of Secrets.
	Digest string
	// ManagementCluster has the object: see model.Finding.
	ManagementCluster string
}

// ClassEdits lists the edits of ClusterClasses and their templates. They can roll Clusters that are not
// in the input.
func (c *Change) ClassEdits() []ClassEdit {
	classesAndTemplates := map[model.Reference]bool{}
	for _, o := range c.outcomes {
		if o.GroupKind == model.ClusterClassKind {
			for _, ref := range append(lists.FlatMap(o.Desired, manifest.References), o.Reference) {
				classesAndTemplates[ref] = true
			}
		}
	}
	return lists.Distinct(lists.FilterMap(c.outcomes, func(o *apply.Outcome) (ClassEdit, bool) {
		// A live base has the Clusters themselves.
		if !classesAndTemplates[o.Reference] || !o.Changes() || len(o.Old) == 0 || len(o.Desired) == 0 || c.Live {
			return ClassEdit{}, false
		}
		digest := manifest.Hash(lists.Map(o.RenderedInHead, func(m target.DeliveredObject) string {
			if m.Unit.Chart != "" || !o.WhyMayChange.IsZero() {
				return m.Unit.ApprovalDigest
			}
			return m.Name + m.PublicSpec()
		})...)
		edited := !o.WhyMayChange.IsZero() || manifest.Canonical(o.Old[0].Find("spec")) != manifest.Canonical(o.Desired[0].Find("spec"))
		return ClassEdit{o.Target, o.Old[0], o.Desired[0], o.WhyMayChange.String(), digest, c.ClusterName(o)}, edited
	}))
}
