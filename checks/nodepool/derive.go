package nodepool

import (
	"slices"
	"strings"
)

// fillInDerivedFacts marks an unknown input of the operator as known if the constraints leave only one
// value for it, so that the report shows it. For example, an image digest hides the requested version,
// but while UpdatingVersion is False, it can only be status.version.
func (e *Evidence) fillInDerivedFacts(n narrowing) {
	e.Hashes.Current = n.derive(inputCurrentHash, e.Hashes.Current)
	e.Hashes.Deployed = n.derive(inputDeployedHash, e.Hashes.Deployed)
	e.Hashes.Completed = n.derive(inputCompletedHash, e.Hashes.Completed)
	e.Hashes.Rollout = n.derive(inputRolloutHash, e.Hashes.Rollout)
	e.Hashes.RolloutWithoutVersion = n.derive(inputRequestedConfigHash, e.Hashes.RolloutWithoutVersion)
	e.Versions.Requested = n.derive(inputRequestedVersion, e.Versions.Requested)
	e.Versions.Deployed = n.derive(inputDeployedVersion, e.Versions.Deployed)
	e.Versions.Completed = n.derive(inputCompletedVersion, e.Versions.Completed)
}

// derive returns the value on which all possible worlds agree, or else the observed fact.
func (n narrowing) derive(input operatorInput, observed Fact) Fact {
	if observed.Known || len(n.possible) == 0 {
		return observed
	}
	value := n.possible[0].get(input)
	disagrees := func(w *possibleWorld) bool { return w.get(input) != value }
	if !isKnownValue(value) || slices.ContainsFunc(n.possible, disagrees) {
		return observed
	}
	return knownFact(value, "follows from: "+strings.Join(constraintSources(n.used, input), "; "))
}

// constraintSources returns the evidence of the constraints on the named input or, if there are none,
// of all constraints.
func constraintSources(used []constraint, input operatorInput) []string {
	var relevant, all []string
	for _, c := range used {
		if slices.Contains(c.citedFor, input) {
			relevant = append(relevant, c.observation)
		}
		all = append(all, c.observation)
	}

	if len(relevant) == 0 {
		return all
	}
	return relevant
}
