package nodepool

import (
	"slices"
	"strings"
)

// derivableInput is an input of the operator's rollout decision whose value can follow from the others.
// name is its field in World, which is one guess at all unknown inputs.
type derivableInput struct {
	name string
	fact *Fact
	get  func(*World) string
}

func (e *Evidence) derivableInputs() []derivableInput {
	return []derivableInput{
		{"H", &e.Hashes.Current, func(w *World) string { return w.H }},
		{"V", &e.Versions.Requested, func(w *World) string { return w.V }},
		{"R", &e.Hashes.Rollout, func(w *World) string { return w.R }},
		{"Rw", &e.Hashes.RolloutWithoutVersion, func(w *World) string { return w.Rw }},
		{"D", &e.Hashes.Deployed, func(w *World) string { return w.D }},
		{"C", &e.Hashes.Completed, func(w *World) string { return w.C }},
		{"DV", &e.Versions.Deployed, func(w *World) string { return w.DV }},
		{"S", &e.Versions.Completed, func(w *World) string { return w.S }},
	}
}

// fillInDerivedFacts marks an unknown input as known if it has the same value in every possible world,
// so that the report shows it.
func (e *Evidence) fillInDerivedFacts(n narrowing) {
	for _, d := range e.derivableInputs() {
		if d.fact.Known || len(n.possible) == 0 {
			continue
		}
		value := d.get(&n.possible[0].World)
		same := !slices.ContainsFunc(n.possible, func(w *possibleWorld) bool { return d.get(&w.World) != value })
		if same && isKnownValue(value) {
			*d.fact = knownFact(value, "follows from: "+strings.Join(constraintSources(n.used, d.name), "; "))
		}
	}
}

// constraintSources returns the evidence of the constraints on the named input or, if there are none,
// of all constraints.
func constraintSources(used []constraint, inputName string) []string {
	var relevant, all []string
	for _, c := range used {
		if slices.Contains(c.inputs, inputName) {
			relevant = append(relevant, c.source)
		}
		all = append(all, c.source)
	}

	if len(relevant) == 0 {
		return all
	}
	return relevant
}
