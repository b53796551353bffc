package nodepool

import "slices"

// The objects do not show every hash and version that the HyperShift operator compares. This file lists
// the Worlds: all ways to fill in the unknown ones. The operator only tests for equality, so few values
// need to be tried. If the deployed hash is aaaa and the completed hash is bbbb, the unknown current
// hash is aaaa, bbbb, or a placeholder that stands for any other value.

// observedInput is what the objects show about one input.
type observedInput struct {
	input operatorInput
	fact  Fact
	// mayBeAbsent adds "" to the values that are tried if the fact is unknown.
	mayBeAbsent bool
}

// unknownChoice is an unknown input with the values to try for it.
type unknownChoice struct {
	input  operatorInput
	values []string
}

// assignKnownAndListUnknown takes inputs that the operator compares with each other. It sets the known
// ones in w, and returns the others. An unknown input may equal a known one, one of extraValues, an
// earlier unknown one, or none of these.
func assignKnownAndListUnknown(w *World, extraValues []string, inputs ...observedInput) []unknownChoice {
	var knownChoices, placeholders []string
	if slices.ContainsFunc(inputs, func(in observedInput) bool { return !in.fact.Known }) {
		knownChoices = knownValues(extraValues, inputs)
	}

	var out []unknownChoice
	for _, in := range inputs {
		if in.fact.Known {
			w.set(in.input, in.fact.Value)
			continue
		}

		placeholders = append(placeholders, placeholder(string(in.input)))
		values := slices.Concat(knownChoices, placeholders)
		if in.mayBeAbsent {
			values = append(values, "")
		}
		out = append(out, unknownChoice{input: in.input, values: values})
	}
	return out
}

func knownValues(extra []string, inputs []observedInput) []string {
	constants := slices.Clone(extra)
	for _, in := range inputs {
		if in.fact.Set() {
			constants = append(constants, in.fact.Value)
		}
	}
	slices.Sort(constants)
	return slices.Compact(constants)
}

// forEachWorld calls visit for every World that fits the evidence, before constraints are applied. It
// reuses the World between calls.
func forEachWorld(e *Evidence, secretCleanupRuns Answer, secretHashes []string, visit func(*World)) {
	for _, g := range e.Operator.possibleGenerations() {
		for _, exists := range e.WorkloadExists.possibleValues() {
			w := World{Generation: g, Workload: exists}
			choices := e.unknownChoices(&w, secretHashes)
			for _, runs := range secretCleanupRuns.possibleValues() {
				w.Janitor = runs
				e.forEachCombination(&w, choices, visit)
			}
		}
	}
}

func (a Answer) possibleValues() []bool {
	switch a {
	case Yes:
		return []bool{true}
	case No:
		return []bool{false}
	}
	return []bool{true, false}
}

// unknownChoices sets the known inputs in w, whose Generation and Workload are already set, and
// returns the others. It omits the inputs that this operator generation does not read.
func (e *Evidence) unknownChoices(w *World, secretHashes []string) []unknownChoice {
	hashes := e.Hashes
	versions := e.Versions
	deployed := hashes.Deployed
	deployedVersion := versions.Deployed
	target := hashes.WorkloadTarget
	if !w.Workload {
		gone := knownFact("", "the pool has no MachineDeployment or MachineSet")
		deployed = gone
		deployedVersion = gone
		target = gone
	}

	payloadHashes := assignKnownAndListUnknown(w, secretHashes,
		observedInput{input: inputCurrentHash, fact: hashes.Current},
		observedInput{input: inputDeployedHash, fact: deployed},
		observedInput{input: inputCompletedHash, fact: hashes.Completed, mayBeAbsent: true})
	releases := assignKnownAndListUnknown(w, nil,
		observedInput{input: inputRequestedVersion, fact: versions.Requested},
		observedInput{input: inputCompletedVersion, fact: versions.Completed, mayBeAbsent: true},
		observedInput{input: inputDeployedVersion, fact: deployedVersion})
	if !w.hasRolloutHash() {
		return append(payloadHashes, releases...)
	}

	if w.Generation == GenerationB {
		target = knownFact("", "this operator records no target")
	}
	rolloutHashes := assignKnownAndListUnknown(w, nil,
		observedInput{input: inputRolloutHash, fact: hashes.Rollout},
		observedInput{input: inputWorkloadTarget, fact: target, mayBeAbsent: true},
		observedInput{input: inputInProgress, fact: hashes.InProgress, mayBeAbsent: true})
	rolloutConfigs := assignKnownAndListUnknown(w, nil,
		observedInput{input: inputRolloutConfig, fact: hashes.RolloutWithoutVersion},
		observedInput{input: inputBaseline, fact: hashes.RolloutBaseline, mayBeAbsent: true})
	return slices.Concat(payloadHashes, releases, rolloutHashes, rolloutConfigs)
}

// forEachCombination calls visit for every combination of the choices' values.
func (e *Evidence) forEachCombination(w *World, choices []unknownChoice, visit func(*World)) {
	if len(choices) > 0 {
		for _, value := range choices[0].values {
			w.set(choices[0].input, value)
			e.forEachCombination(w, choices[1:], visit)
		}
		return
	}

	// The operator writes the completed hash and version together.
	bothUnknown := !e.Hashes.Completed.Known && !e.Versions.Completed.Known
	onlyOnePresent := (w.completedHash() == "") != (w.completedVersion() == "")
	if bothUnknown && onlyOnePresent {
		return
	}

	switch e.CompletedKey { // whether the completed hash's annotation exists, even if empty
	case Yes:
		w.CompletedKey = true
	case No:
		w.CompletedKey = false
	default:
		w.CompletedKey = w.completedHash() != ""
	}
	visit(w)
}
