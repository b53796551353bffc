package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// rulesAboutResults describe a Cluster as it is after its change, and not a mistake in the manifest.
var rulesAboutResults = []string{
	"pin/defers-hooks-ignored", "pin/headroom", "pin/inplace-minor", "pin/kubeadm-join", "pin/legacy-kubelet-skew",
	"pin/machine-pool-no-preflight", "pin/new-pool-behind", "pin/parallel-rollout", "pin/preflight-blocks-scale",
	"rollout/stalls-behind", "topology/defer-stalls-chained-upgrade", "topology/deferred",
}

// withRefusedResultsQualified marks the warnings about a state that a refusal prevents, and leaves out their
// advice. The user must correct the change first, and the corrected change may have other results.
func (d *Check) withRefusedResultsQualified(findings []*model.Finding) []*model.Finding {
	type definition struct {
		cluster model.Reference
		file    string
	}
	refused, admitted := map[definition]bool{}, map[definition]bool{}
	for _, c := range d.Clusters {
		key := definition{c.New.Reference(), c.New.Origin.File}
		if c.isRefusedByAdmission() && c.Kind != topology.Unchanged {
			refused[key] = true
		} else {
			admitted[key] = true // Another management cluster may get its Cluster from the same file.
		}
	}

	return lists.Map(findings, func(f *model.Finding) *model.Finding {
		if f.Object == nil || f.Severity == model.Error || !slices.Contains(rulesAboutResults, f.Rule) {
			return f
		}
		if key := (definition{f.Object.Reference(), f.File}); !refused[key] || admitted[key] {
			return f
		}
		qualified := *f
		qualified.Message = "if the change were not refused: " + f.Message
		qualified.Fix = nil
		return &qualified
	})
}
