package explainrun

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// poolRefusal finds a list of pools or Clusters that the API server refused to the user.
func poolRefusal(s *model.Snapshot) (model.Problem, bool) {
	return live.Refusal(s, model.NodePoolKind, model.ClusterKind, model.MachineDeploymentKind)
}

// checkPoolsAreReadable fails if no pool was found only because the user may not list them.
func checkPoolsAreReadable(sc scope) error {
	refusal, wasRefused := poolRefusal(sc.snapshot)
	if !wasRefused || sc.totalPools > 0 {
		return nil
	}
	// A user of HyperShift needs no access to Cluster API's kinds, so an empty list of NodePools is an answer.
	if sc.snapshot.Complete(model.NodePoolKind, sc.query.namespace) { // All NodePools were listed.
		return nil
	}
	return fmt.Errorf("no pool can be read: %s: %s", refusal.Message, refusal.How)
}

// checkPartsAreReadable fails if a named Machine or Secret is missing, and the user may not list its kind.
func checkPartsAreReadable(missing []poolname.Part, refusals []model.Problem) error {
	for _, part := range missing {
		for _, refusal := range refusals {
			if refusal.Kind == kindOfPart(part) {
				return fmt.Errorf("%s %q cannot be read: %s: %s", strings.ToLower(part.Kind), part.Name, refusal.Message, refusal.How)
			}
		}
	}
	return nil
}

// refusalHint returns a suffix for a "not found" message, if a read was refused.
func refusalHint(s *model.Snapshot) string {
	if p, ok := poolRefusal(s); ok {
		return "; note that " + p.Message
	}
	if refusals := refusalsHidingPools(s); len(refusals) > 0 {
		return "; note that " + refusals[0].Message
	}
	return ""
}

// unreadableKinds are the kinds without which pools may be missing.
func unreadableKinds(s *model.Snapshot) []string {
	return lists.SortedUnique(lists.Map(refusalsHidingPools(s), func(p model.Problem) string { return p.Kind.Kind }))
}

func refusalsHidingPools(s *model.Snapshot) []model.Problem {
	return lists.Filter(s.Problems(), func(p model.Problem) bool { return HidesPools(p.Kind) })
}

// HidesPools reports whether pools may be missing if a kind cannot be read.
func HidesPools(kind model.GroupKind) bool {
	switch kind {
	case model.NodePoolKind, model.ClusterKind, model.MachineDeploymentKind, model.MachinePoolKind:
		return true
	}
	isManagedControlPlane := kind.Group == wellknown.InfrastructureGroup && kinds.NamedLikeControlPlane(kind.Kind)
	return kind.Group == wellknown.ControlPlaneGroup || isManagedControlPlane
}
