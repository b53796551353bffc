package nodepool

import "github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"

// computeRolloutHash computes the rollout hash of the NodePool's present spec, which no object records. It
// needs no Secret, because the conditions show the same hash without the version.
//
// The result counts only if the formula reproduces the hash that the MachineDeployment or MachineSet records
// for its own release. So it is unknown while an edit of the configuration has yet to be deployed.
func computeRolloutHash(p *Pool) (Fact, bool) {
	requested := p.RequestedVersion()
	if !p.Operator.DualHash() || !requested.Set() || p.HostedCluster == nil || p.Workload == nil {
		return Fact{}, false
	}
	withoutVersion, hasHash := payload.ParseHash(p.requestedConfigHash())
	target, hasTarget := payload.ParseHash(p.Workload.Target)
	if !hasHash || !hasTarget {
		return Fact{}, false
	}

	formula, found := payload.InputsOf(p.Object, p.HostedCluster, p.Workload.Version).FindRolloutFormula(withoutVersion, target)
	if !found {
		return Fact{}, false
	}
	hash, ok := formula.ForRelease(requested.Value)
	return knownFact(hash.String(), "computed from the hash without version, which fits the rollout target of "+p.WorkloadName()), ok
}

// requestedConfigHash returns the rollout hash of the present spec without the version, or "" if it is unknown.
func (p *Pool) requestedConfigHash() string {
	switch {
	case p.Hashes.RolloutWithoutVersion.Known:
		return p.Hashes.RolloutWithoutVersion.Value
	case conditionShowsUpdate(p, UpdatingConfig) == No:
		return p.Hashes.RolloutBaseline.Value
	}
	return ""
}
