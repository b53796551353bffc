package check

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Assumption returns what the report assumes and the input cannot show, or "".
func (v *Verdict) Assumption() string {
	pins := v.pinAssumption()
	switch {
	case !v.assumesClusterMatchesBase:
		return pins
	case pins == "":
		return "the cluster matches the base."
	}
	return pins + " The findings also assume that the cluster matches the base."
}

// pinAssumption returns a sentence if the verdict assumes that Cluster API honors pins (per-pool
// Kubernetes versions), or else "".
func (v *Verdict) pinAssumption() string {
	if len(v.poolsDependingOnPins) == 0 {
		return ""
	}

	pins := "the version pin of " + v.poolsDependingOnPins[0]
	if len(v.poolsDependingOnPins) > 1 {
		pins = "the version pins of " + display.Count(len(v.poolsDependingOnPins), "pool")
	}
	return "Cluster API honors " + pins + ". No release of Cluster API does so yet: a pin is refused or ignored."
}

// assumesClusterMatchesBase reports whether a finding rests on the one assumption that the rules of
// package topology make. The messages of other rules name their own assumptions.
func assumesClusterMatchesBase(f *model.Finding) bool {
	if !f.Assumed || f.Suppressed != nil {
		return false
	}
	return slices.ContainsFunc(topologyRules(), func(r topology.Rule) bool { return r.ID == f.Rule })
}

var topologyRules = sync.OnceValue(topology.Rules)
