package nodepool

import "slices"

// forEachWorld visits every World: each way to fill in the inputs of the HyperShift operator's rollout
// decision that the objects do not show. The operator only tests for equality, so few values need to be tried:
//
//	deployed hash, on the MachineDeployment  aaaa
//	completed hash, on the NodePool          bbbb
//	current hash, which nothing records      aaaa, bbbb, one of secretHashes, or a placeholder for any other
//
// The operator's design (Generation) may be unknown too. The World is reused between calls of visit.
func forEachWorld(e *Evidence, secretCleanupRuns Answer, secretHashes []string, visit func(*World)) {
	for _, g := range e.Operator.possibleGenerations() {
		for _, workloadExists := range e.WorkloadExists.possibleValues() {
			w := World{Generation: g, Workload: workloadExists}
			choices := e.unknownChoices(&w, secretHashes)
			for _, runs := range secretCleanupRuns.possibleValues() {
				w.Janitor = runs
				e.forEachCombination(&w, choices, visit)
			}
		}
	}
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
	if !w.operatorHasRolloutHash() {
		return append(payloadHashes, releases...)
	}

	// Newer operators also hash what the user requests. They compare that with its recorded value at the
	// start of a rollout (target, in progress) and, without the version, at its end (baseline).
	rolloutHashes := assignKnownAndListUnknown(w, nil,
		observedInput{input: inputRolloutHash, fact: hashes.Rollout},
		observedInput{input: inputWorkloadTarget, fact: target, mayBeAbsent: true},
		observedInput{input: inputInProgress, fact: hashes.InProgress, mayBeAbsent: true})
	rolloutConfigs := assignKnownAndListUnknown(w, nil,
		observedInput{input: inputRequestedConfigHash, fact: hashes.RolloutWithoutVersion},
		observedInput{input: inputBaseline, fact: hashes.RolloutBaseline, mayBeAbsent: true})
	return slices.Concat(payloadHashes, releases, rolloutHashes, rolloutConfigs)
}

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
// ones in w, and returns the others with the values to try. Two unknown inputs may equal each other, so
// each also gets the placeholders of those before it:
//
//	first input   known    aaaa
//	second input  unknown  aaaa, ?second
//	third input   unknown  aaaa, ?second, ?third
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
	values := slices.Clone(extra)
	for _, in := range inputs {
		if in.fact.Set() {
			values = append(values, in.fact.Value)
		}
	}
	slices.Sort(values)
	return slices.Compact(values)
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

	if e.guessesHalfACompletion(w) {
		return
	}
	w.CompletedKey = e.completedAnnotationExistsIn(w)
	visit(w)
}

// guessesHalfACompletion reports whether w guesses that the NodePool records the hash of its last rollout
// but not the version, or the reverse. The operator writes the two together.
func (e *Evidence) guessesHalfACompletion(w *World) bool {
	bothGuessed := !e.Hashes.Completed.Known && !e.Versions.Completed.Known
	onlyOnePresent := (w.CompletedHash == "") != (w.CompletedVersion == "")
	return bothGuessed && onlyOnePresent
}

// completedAnnotationExistsIn reports whether the NodePool has the annotation for the completed hash, even
// an empty one. If the objects do not show that, it follows from the hash that w guesses.
func (e *Evidence) completedAnnotationExistsIn(w *World) bool {
	if e.CompletedKey == Yes || e.CompletedKey == No {
		return e.CompletedKey == Yes
	}
	return w.CompletedHash != ""
}
