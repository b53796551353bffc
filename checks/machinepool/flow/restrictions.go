package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Restriction is a data source or filter that omits existing instances from a list of a group's
// members, because of their state.
type Restriction struct {
	// Source is the data source that lists only some states. It is nil for a filter in a for
	// expression.
	Source *Node
	// Default is true if the data source omits the states by default.
	Default bool
	// Missing are the omitted states.
	Missing []string
	// At is the position of the argument, data source or condition.
	At hcl.Range
}

// Restrictions returns what omits existing instances from an output that lists members. Each origin is
// one way for an element to get into that list. unknown is true if the state argument of a data source
// is unknown.
func (v *View) Restrictions(output string) (list []Restriction, unknown bool) {
	origins := v.run.root.output(output).queriesAndFilters
	if len(origins) == 0 {
		return nil, false
	}
	omittedByOrigins := map[string]int{}
	for _, origin := range origins {
		omitted, originUnknown := origin.excludedStates()
		unknown = unknown || originUnknown
		for _, state := range omitted {
			omittedByOrigins[state]++
		}
	}
	// A state is lost only if every origin omits it.
	lost := func(states []string) []string {
		return slices.DeleteFunc(slices.Clone(states), func(state string) bool { return omittedByOrigins[state] < len(origins) })
	}
	for _, origin := range origins {
		for _, r := range origin.restrictions() {
			r.Missing = lost(r.Missing)
			if len(r.Missing) > 0 && !slices.ContainsFunc(list, func(o Restriction) bool { return o.At == r.At }) {
				list = append(list, r)
			}
		}
	}
	return list, unknown
}

func (origin queryAndFilters) restrictions() []Restriction {
	var out []Restriction
	for _, s := range origin.dataSources {
		if r, _ := s.stateRestriction(); r != nil {
			out = append(out, *r)
		}
	}
	states := origin.cloudStates()
	for _, f := range origin.filters {
		if omitted := f.excludedStates(states); len(omitted) > 0 {
			out = append(out, Restriction{Missing: omitted, At: f.cond.Range()})
		}
	}
	return out
}

// excludedStates returns the states that any data source or filter of the origin omits.
func (origin queryAndFilters) excludedStates() (missing []string, unknown bool) {
	for _, s := range origin.dataSources {
		r, known := s.stateRestriction()
		unknown = unknown || !known
		if r != nil {
			missing = appendNew(missing, r.Missing...)
		}
	}
	states := origin.cloudStates()
	for _, f := range origin.filters {
		missing = appendNew(missing, f.excludedStates(states)...)
	}
	return missing, unknown
}

// cloudStates returns the state names of the clouds that the origin's data sources belong to.
func (origin queryAndFilters) cloudStates() []provider.States {
	var out []provider.States
	for _, s := range origin.dataSources {
		if _, file := s.instance.run.table.DataSource(s.resource.Type); file != nil {
			out = append(out, file.States...)
		}
	}
	return out
}

// queryAndFilters is one origin of a list's elements: they must pass all of these data sources and
// filters. A concatenation has several origins.
type queryAndFilters struct {
	dataSources []*Node
	filters     []*filter
}

// originLimit limits the number of combined origins. Beyond it the inner restrictions are dropped,
// which can only suppress findings.
const originLimit = 64

func (v *Value) withQueriesAndFilters(origins []queryAndFilters) *Value {
	if len(origins) == 0 {
		return v
	}
	out := *v
	out.queriesAndFilters = origins
	return &out
}

func addFilter(origins []queryAndFilters, f *filter) []queryAndFilters {
	if len(origins) == 0 {
		return []queryAndFilters{{filters: []*filter{f}}}
	}
	out := make([]queryAndFilters, len(origins))
	for n, origin := range origins {
		out[n] = queryAndFilters{dataSources: origin.dataSources, filters: append(origin.filters[:len(origin.filters):len(origin.filters)], f)}
	}
	return out
}

// combineQueriesAndFilters returns the origins of elements that must pass both an outer and an inner origin.
func combineQueriesAndFilters(outer, inner []queryAndFilters) []queryAndFilters {
	switch {
	case len(outer) == 0:
		return inner
	case len(inner) == 0 || len(outer)*len(inner) > originLimit:
		return outer
	}
	var out []queryAndFilters
	for _, a := range outer {
		for _, b := range inner {
			out = append(out, queryAndFilters{dataSources: appendNew(a.dataSources, b.dataSources...), filters: appendNew(a.filters, b.filters...)})
		}
	}
	return out
}
