package plan

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"

// workerSteps lists the versions that the workers go through on the way to the new topology version
// (in.To). A kubelet may be three minors behind, so they skip most steps of the control plane: from
// v1.30 to v1.34, they take only v1.33 and v1.34. lowest is the lowest version of the pools without a
// pinned version, or zero if there are none.
func workerSteps(in Input, steps []version.Version, lowest version.Version) ([]version.Version, error) {
	if lowest.IsZero() || version.SameNormalForm(lowest, in.To) {
		return nil, nil
	}
	out, err := intermediateWorkerSteps(in.To, append([]version.Version{in.ControlPlane}, steps...), lowest)
	if err != nil {
		return nil, err
	}
	out = append(out, in.To)
	if !isUpgrade(lowest, out[0]) {
		return nil, unplannableError("the workers already run %s, which is not older than their next version, %s", lowest, out[0])
	}
	return out, nil
}

// intermediateWorkerSteps picks the control plane versions that are 3, 6, ... minors above the lowest worker.
func intermediateWorkerSteps(to version.Version, controlPlaneVersions []version.Version, lowest version.Version) ([]version.Version, error) {
	var out []version.Version
	nextMinor := lowest.Minor() + version.MaxSkew
	for _, v := range controlPlaneVersions {
		if v.Minor() == nextMinor && nextMinor < to.Minor() {
			out = append(out, v)
			nextMinor += version.MaxSkew
		}
	}
	if nextMinor < to.Minor() {
		return nil, strandedError("the workers at %s must first be upgraded to %s, but the upgrade of the control plane includes no such version",
			lowest, version.MinorOf(to.Major(), nextMinor))
	}
	return out, nil
}

// lowestUnpinnedVersion returns the lowest version of the pools that follow the topology.
func lowestUnpinnedVersion(in Input) version.Version {
	var low version.Version
	for _, p := range in.Pools {
		if !p.followsTopology() || p.Running.IsZero() {
			continue
		}
		if low.IsZero() || isLower(p.Running, low, in.ControlPlane) {
			low = p.Running
		}
	}
	return low
}

// isLower compares two versions. If their builds have no order, the one that the control plane does not
// run counts as lower.
func isLower(v, than, controlPlane version.Version) bool {
	switch version.Compare(v, than, version.BuildTags) {
	case version.Less:
		return true
	case version.Unordered:
		return !version.SameNormalForm(v, controlPlane)
	}
	return false
}
