package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// duplicateCluster is a new Cluster, with the sorted pools of the equal Cluster that was evaluated in
// its place.
type duplicateCluster struct {
	*model.Object
	pools []*pool
}

// evaluateTopologies gives every topology its verdicts. Generating a topology is slow, and one edit of
// a ClusterClass may reach hundreds of Clusters that differ only in their names. So only one
// representative of each such group is evaluated, and the others reuse its verdicts where they can.
func (m *assessment) evaluateTopologies() {
	evaluateInParallel(chooseRepresentatives(m.topologies))

	var notShareable []*topology
	sortedPools := map[*topology][]*pool{}
	for _, t := range m.topologies {
		switch {
		case t.representative == nil:
			continue // it is a representative itself
		case t.needsOwnEvaluation():
			notShareable = append(notShareable, t)
		case !t.isNewCluster():
			t.copyVerdictsFrom(t.representative)
		default:
			// A new Cluster only points at the pools of its representative, which saves memory in large fleets.
			if sortedPools[t.representative] == nil {
				sortedPools[t.representative] = slices.Clone(t.representative.pools)
				sortPools(sortedPools[t.representative])
			}
			m.duplicateClusters = append(m.duplicateClusters, duplicateCluster{t.new, sortedPools[t.representative]})
		}
	}
	evaluateInParallel(notShareable)
}

// needsOwnEvaluation reports whether a duplicate cannot reuse the result of its representative, because that
// has refusals or notes, which name the Cluster.
func (t *topology) needsOwnEvaluation() bool {
	// For a Cluster that is only in the base, as when just its ClusterClass is edited, copyVerdictsFrom is enough.
	return t.isClusterInInput() && !t.representative.hasNothingToReport()
}

// chooseRepresentatives returns the first topology with each fingerprint, and points the later ones at it.
// A topology with an empty fingerprint shares nothing, and represents only itself.
func chooseRepresentatives(topologies []*topology) []*topology {
	var representatives []*topology
	byFingerprint := map[string]*topology{}
	for _, t := range topologies {
		// The fingerprint of an existing Cluster includes the versions that its pools run.
		if !t.isNewCluster() {
			t.resolveVersions()
		}

		fingerprint := t.fingerprint()
		t.representative = byFingerprint[string(fingerprint)]
		if t.representative != nil {
			if !t.isNewCluster() {
				t.shareVersions(t.representative)
			}
			continue
		}

		representatives = append(representatives, t)
		if len(fingerprint) > 0 {
			byFingerprint[string(fingerprint)] = t
		}
	}
	return representatives
}

func evaluateInParallel(topologies []*topology) {
	parallel.Each(parallel.Processors, topologies, func(_ int, t *topology) { t.evaluate() })
}

// copyVerdictsFrom gives t's pools the verdicts and notes of an equal Cluster.
func (t *topology) copyVerdictsFrom(representative *topology) {
	t.brokenPatch = representative.brokenPatch
	t.addPools()
	for i, p := range t.pools {
		original := representative.pools[i]
		p.copyVerdict(original)
		hasNoMachines := original.Machines != nil && *original.Machines == 0
		if p.isControlPlaneEntry() && hasNoMachines {
			p.Machines = original.Machines // a hosted control plane
		}
		for _, n := range original.notes {
			if n.Object != nil && *n.Object == *representative.new.Ref() {
				n.Object = t.new.Ref()
			}
			p.notes = append(p.notes, n)
		}
	}
}

// shareVersions saves memory: Clusters with equal fingerprints have equal results of resolveVersions.
func (t *topology) shareVersions(representative *topology) {
	t.runningVersions = representative.runningVersions
	t.keepsRequestedVersion = representative.keepsRequestedVersion
	t.deferrals = representative.deferrals
	t.before.versionOverrides = representative.before.versionOverrides
	t.after.versionOverrides = representative.after.versionOverrides
}

// hasNothingToReport reports whether a topology and its pools have no refusals, notes or required apply order.
func (t *topology) hasNothingToReport() bool {
	for _, p := range t.pools {
		if len(p.refusals)+len(p.possibleRefusals)+len(p.notes) > 0 {
			return false
		}
	}
	return len(t.refusals) == 0 && t.brokenPatch == nil && t.applyOrder == nil
}
