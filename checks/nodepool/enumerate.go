package nodepool

import "slices"

// variable is an input of a world that is not known, with the values that it can have.
type variable struct {
	values []string
	set    func(*World, string)
}

// input is a fact on its way into a world. Optional facts may turn out to be
// absent when they are not known.
type input struct {
	name     string
	fact     Fact
	optional bool
	set      func(*World, string)
}

// assign gives a world the known ones of a group of comparable values, and returns the
// others as variables. Their domain is each known value of the group, the symbol of each
// unknown input before it, and a symbol of its own. That covers every pattern of
// equalities, and decisions depend on nothing else.
func assign(w *World, extra []string, inputs ...input) []variable {
	var constants, symbols []string
	if slices.ContainsFunc(inputs, func(in input) bool { return !in.fact.Known }) {
		constants = constantsOf(extra, inputs)
	}

	var out []variable
	for _, in := range inputs {
		if in.fact.Known {
			in.set(w, in.fact.Value)
			continue
		}

		symbols = append(symbols, fresh(in.name))
		values := slices.Concat(constants, symbols)
		if in.optional {
			values = append(values, "")
		}
		out = append(out, variable{values, in.set})
	}
	return out
}

// constantsOf are the values that unknown inputs may equal.
func constantsOf(extra []string, inputs []input) []string {
	constants := slices.Clone(extra)
	for _, in := range inputs {
		if in.fact.Set() {
			constants = append(constants, in.fact.Value)
		}
	}
	slices.Sort(constants)
	return slices.Compact(constants)
}

// worlds visits the worlds that the evidence admits before narrowing, one after
// the other in the same place.
func worlds(e *Evidence, janitor Answer, tokens []string, visit func(*World)) {
	for _, g := range e.Operator.possible() {
		for _, exists := range e.WorkloadExists.bools() {
			w := World{Generation: g, Workload: exists}
			vars := e.variables(&w, tokens)
			for _, w.Janitor = range janitor.bools() {
				e.product(&w, vars, visit)
			}
		}
	}
}

// bools lists the truths that an answer admits.
func (a Answer) bools() []bool {
	switch a {
	case Yes:
		return []bool{true}
	case No:
		return []bool{false}
	}
	return []bool{true, false}
}

// variables gives a world of some generation, with a workload or without, what is known.
// Inputs that the generation does not read are left out, so that they cost nothing.
func (e *Evidence) variables(w *World, tokens []string) []variable {
	h := e.Hashes
	v := e.Versions
	deployed := h.Deployed
	deployedVersion := v.Deployed
	target := h.WorkloadTarget
	if !w.Workload {
		gone := known("", "no workload")
		deployed = gone
		deployedVersion = gone
		target = gone
	}

	vars := assign(w, tokens,
		input{"H", h.Current, false, func(w *World, s string) { w.H = s }},
		input{"D", deployed, false, func(w *World, s string) { w.D = s }},
		input{"C", h.Completed, true, func(w *World, s string) { w.C = s }})
	vars = append(vars, assign(w, nil,
		input{"V", v.Requested, false, func(w *World, s string) { w.V = s }},
		input{"S", v.Completed, true, func(w *World, s string) { w.S = s }},
		input{"DV", deployedVersion, false, func(w *World, s string) { w.DV = s }})...)
	if w.Generation == GenerationA {
		return vars
	}
	if w.Generation == GenerationB {
		target = known("", "this operator records no target")
	}
	vars = append(vars, assign(w, nil,
		input{"R", h.Rollout, false, func(w *World, s string) { w.R = s }},
		input{"WT", target, true, func(w *World, s string) { w.Target = s }},
		input{"ip", h.InProgress, true, func(w *World, s string) { w.InProgress = s }})...)
	return append(vars, assign(w, nil,
		input{"Rw", h.RolloutWithoutVersion, false, func(w *World, s string) { w.Rw = s }},
		input{"crc", h.RolloutBaseline, true, func(w *World, s string) { w.Baseline = s }})...)
}

// product assigns the variables in every combination. What the operator always
// writes together is kept together: an unknown completed hash and an unknown
// completed version are both there or both not, and so is the annotation's key.
func (e *Evidence) product(w *World, vars []variable, visit func(*World)) {
	if len(vars) > 0 {
		for _, value := range vars[0].values {
			vars[0].set(w, value)
			e.product(w, vars[1:], visit)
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
