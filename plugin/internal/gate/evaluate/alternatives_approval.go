package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// furtherDefinitionSupplements returns an extra input for the approval of a pool, if the pool or one of its templates
// is defined several times. The approval has the fields of only the first definition, so it would otherwise outlast
// an edit of the second.
//
// Only two revisions show which definitions are edited. An approval of an earlier release lacks the input, and stays valid.
func furtherDefinitionSupplements(mgmt management.Cluster, ref model.Reference, mask func(string) string) []approval.Supplement {
	o := mgmt.Scope.Outcome(ref)
	if o == nil || len(o.RenderedInHead) < 2 || !kinds.DescribesMachines(ref.GroupKind) || !mgmt.Change.ComparesRevisions() {
		return nil
	}
	first := o.RenderedInHead[0].PublicSpec()
	specs := lists.FilterMap(editedDefinitions(o), func(edited target.DeliveredObject) (string, bool) {
		spec := edited.PublicSpec()
		return mask(spec), spec != first
	})
	return []approval.Supplement{{
		Name:           "the further definitions of " + ref.Kind + "/" + ref.Namespace + "/" + ref.Name,
		Digest:         manifest.Hash(lists.SortedUnique(specs)...),
		OnlyIfRecorded: true,
	}}
}
