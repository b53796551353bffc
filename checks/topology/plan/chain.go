package plan

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"

// controlPlaneSteps lists the versions that the control plane goes through after its current one
// (in.ControlPlane), up to the new topology version (in.To). It cannot skip a minor, so the topology
// controller takes the newest patch of each from the kubernetesVersions of the ClusterClass:
//
//	the upgrade      v1.31.0 to v1.33.0
//	the class lists  v1.31.0, v1.31.4, v1.32.0, v1.32.1, v1.33.0
//	the steps        v1.32.1, v1.33.0
func controlPlaneSteps(in Input) ([]version.Version, error) {
	if version.SameNormalForm(in.ControlPlane, in.To) {
		return nil, nil
	}

	steps, err := candidateSteps(in)
	if err != nil {
		return nil, err
	}

	current := in.ControlPlane
	for _, step := range steps {
		if !isUpgrade(current, step) {
			return nil, unplannableError("the control plane would have to go to %s, which is not newer than its previous version, %s", step, current)
		}
		if step.Minor() > current.Minor()+1 {
			if !allStepsKnown(in) {
				return nil, undecidedError("a control plane cannot skip the minor versions between %s and %s", current, step)
			}
			return nil, unplannableError("the ClusterClass lists no version between %s and %s, and a control plane cannot skip minor versions", current, step)
		}
		current = step
	}
	return steps, nil
}

// isUpgrade reports whether to is newer than from, or a build that has no order relative to it.
func isUpgrade(from, to version.Version) bool {
	order := version.Compare(to, from, version.BuildTags)
	return order != version.Less && order != version.Equal
}

// allStepsKnown reports whether the class is known and no extension can add steps.
func allStepsKnown(in Input) bool { return in.ClassKnown && !in.Extension }

// candidateSteps returns the newest version that the class lists for each minor, or only To if it lists none.
func candidateSteps(in Input) ([]version.Version, error) {
	if !version.SameMajor(in.ControlPlane, in.To) {
		return nil, unplannableError("%s and %s have different major versions", in.ControlPlane, in.To)
	}
	if !allStepsKnown(in) {
		return []version.Version{in.To}, nil
	}
	if len(in.ClassVersions) == 0 {
		if in.To.Minor() > in.ControlPlane.Minor()+1 {
			return nil, unplannableError("the ClusterClass lists no kubernetesVersions, so the control plane cannot go from %s to %s, which is more than one minor version", in.ControlPlane, in.To)
		}
		return []version.Version{in.To}, nil
	}

	newest := newestVersionPerMinor(in)
	if len(newest) == 0 || !version.SameNormalForm(newest[len(newest)-1], in.To) {
		return nil, unplannableError("the kubernetesVersions of the ClusterClass offer no upgrade path from %s to %s. Cluster API does not count a version as newer if only its build suffix differs", in.ControlPlane, in.To)
	}
	return newest, nil
}

// newestVersionPerMinor returns one listed version for each minor above the current one, up to To.
// Build metadata does not make a version newer.
func newestVersionPerMinor(in Input) []version.Version {
	var out []version.Version
	for _, v := range in.ClassVersions {
		if !version.Newer(v, in.ControlPlane, version.IgnoreBuild) || version.Newer(v, in.To, version.IgnoreBuild) {
			continue
		}
		if v.Minor() == in.ControlPlane.Minor() && v.Minor() != in.To.Minor() {
			continue // a newer patch of the current minor is skipped on the way up
		}
		last := len(out) - 1
		switch {
		case last < 0 || out[last].Minor() != v.Minor():
			out = append(out, v)
		// Prefer the newest patch of a minor, but never replace To.
		case !version.SameNormalForm(out[last], in.To) && !version.Older(v, out[last], version.BuildTags):
			out[last] = v
		}
	}
	return out
}
