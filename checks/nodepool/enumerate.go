package nodepool

import "slices"

// variable is an unknown input of the operator's decision, with the values that it can have. A World is
// one combination of such values.
type variable struct {
	values []string
	set    func(*World, string)
}

// worldInput is a fact with the setter of its field in World. An optional input that is unknown may
// also be absent.
type worldInput struct {
	name     string
	fact     Fact
	optional bool
	set      func(*World, string)
}

// assignKnown sets the known inputs of a group of comparable values in w, and returns the unknown ones
// as variables. A variable can equal any known value of the group, any earlier variable, or nothing
// else (it then has its own placeholder). That covers every pattern of equalities, and decisions depend
// on nothing else.
func assignKnown(w *World, extraValues []string, inputs ...worldInput) []variable {
	var constants, placeholders []string
	if slices.ContainsFunc(inputs, func(in worldInput) bool { return !in.fact.Known }) {
		constants = knownValues(extraValues, inputs)
	}

	var out []variable
	for _, in := range inputs {
		if in.fact.Known {
			in.set(w, in.fact.Value)
			continue
		}

		placeholders = append(placeholders, placeholder(in.name))
		values := slices.Concat(constants, placeholders)
		if in.optional {
			values = append(values, "")
		}
		out = append(out, variable{values, in.set})
	}
	return out
}

func knownValues(extra []string, inputs []worldInput) []string {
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
func forEachWorld(e *Evidence, janitor Answer, secretHashes []string, visit func(*World)) {
	for _, g := range e.Operator.possibleGenerations() {
		for _, exists := range e.WorkloadExists.possibleValues() {
			w := World{Generation: g, Workload: exists}
			vars := e.unknownVariables(&w, secretHashes)
			for _, w.Janitor = range janitor.possibleValues() {
				e.forEachCombination(&w, vars, visit)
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

// unknownVariables sets the known inputs in w, whose Generation and Workload are already set, and
// returns the others. It omits the inputs that this operator generation does not read.
func (e *Evidence) unknownVariables(w *World, secretHashes []string) []variable {
	hashes := e.Hashes
	versions := e.Versions
	deployed := hashes.Deployed
	deployedVersion := versions.Deployed
	target := hashes.WorkloadTarget
	if !w.Workload {
		gone := knownFact("", "no workload")
		deployed = gone
		deployedVersion = gone
		target = gone
	}

	// Only values within one group are compared: full hashes, versions, rollout hashes, and rollout
	// hashes without version. The strings only name placeholders.
	vars := assignKnown(w, secretHashes,
		worldInput{"H", hashes.Current, false, func(w *World, s string) { w.H = s }},
		worldInput{"D", deployed, false, func(w *World, s string) { w.D = s }},
		worldInput{"C", hashes.Completed, true, func(w *World, s string) { w.C = s }})
	vars = append(vars, assignKnown(w, nil,
		worldInput{"V", versions.Requested, false, func(w *World, s string) { w.V = s }},
		worldInput{"S", versions.Completed, true, func(w *World, s string) { w.S = s }},
		worldInput{"DV", deployedVersion, false, func(w *World, s string) { w.DV = s }})...)
	if w.Generation == GenerationA {
		return vars
	}
	if w.Generation == GenerationB {
		target = knownFact("", "this operator records no target")
	}

	vars = append(vars, assignKnown(w, nil,
		worldInput{"R", hashes.Rollout, false, func(w *World, s string) { w.R = s }},
		worldInput{"WT", target, true, func(w *World, s string) { w.Target = s }},
		worldInput{"ip", hashes.InProgress, true, func(w *World, s string) { w.InProgress = s }})...)
	return append(vars, assignKnown(w, nil,
		worldInput{"Rw", hashes.RolloutWithoutVersion, false, func(w *World, s string) { w.Rw = s }},
		worldInput{"crc", hashes.RolloutBaseline, true, func(w *World, s string) { w.Baseline = s }})...)
}

// forEachCombination calls visit for every combination of the variables' values. The operator writes
// the completed hash and the completed version together, so if both are unknown, both are present or
// both are absent.
func (e *Evidence) forEachCombination(w *World, vars []variable, visit func(*World)) {
	if len(vars) > 0 {
		for _, value := range vars[0].values {
			vars[0].set(w, value)
			e.forEachCombination(w, vars[1:], visit)
		}
		return
	}

	bothUnknown := !e.Hashes.Completed.Known && !e.Versions.Completed.Known
	onlyOneThere := (w.C == "") != (w.S == "")
	if bothUnknown && onlyOneThere {
		return
	}

	switch e.CompletedKey {
	case Yes:
		w.CompletedKey = true
	case No:
		w.CompletedKey = false
	default:
		w.CompletedKey = w.C != ""
	}
	visit(w)
}
