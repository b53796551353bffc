package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// Restriction is a data source or filter that omits existing instances from a list of a group's
// members, because of their state. For example, Terraform's aws_instances lists only running instances by
// default, so a stopped one disappears from the module's output.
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

// listing is one way for an instance to get into a list: it must pass all of these data sources and
// filters. If the data source up lists the running instances, down the others, and all both:
//
//	concat(up.ids, down.ids)           has two listings, which together omit nothing
//	setintersection(all.ids, up.ids)   has one listing with two data sources, which omits what up omits
type listing struct {
	dataSources []*Node
	filters     []*filter
}

// Restrictions returns what omits existing instances from an output that lists members. unknown is true
// if the state argument of a data source is unknown.
func (v *View) Restrictions(output string) (list []Restriction, unknown bool) {
	listings := v.run.root.output(output).listings
	if len(listings) == 0 {
		return nil, false
	}
	listingsThatOmit := map[string]int{} // by instance state, such as "stopped"
	for _, listed := range listings {
		omitted, statesUnknown := listed.excludedStates()
		unknown = unknown || statesUnknown
		for _, state := range omitted {
			listingsThatOmit[state]++
		}
	}
	// A state is lost only if every listing omits it.
	keptByAnotherListing := func(state string) bool { return listingsThatOmit[state] < len(listings) }
	for _, listed := range listings {
		for _, r := range listed.restrictions() {
			r.Missing = slices.DeleteFunc(slices.Clone(r.Missing), keptByAnotherListing)
			isDuplicate := slices.ContainsFunc(list, func(other Restriction) bool { return other.At == r.At })
			if len(r.Missing) > 0 && !isDuplicate {
				list = append(list, r)
			}
		}
	}
	return list, unknown
}

func (listed listing) restrictions() []Restriction {
	var out []Restriction
	for _, s := range listed.dataSources {
		if r, _ := s.stateRestriction(); r != nil {
			out = append(out, *r)
		}
	}
	states := listed.cloudStates()
	for _, f := range listed.filters {
		if omitted := f.excludedStates(states); len(omitted) > 0 {
			out = append(out, Restriction{Missing: omitted, At: f.cond.Range()})
		}
	}
	return out
}

// excludedStates returns the states that any data source or filter of the listing omits.
func (listed listing) excludedStates() (omitted []string, unknown bool) {
	for _, s := range listed.dataSources {
		r, known := s.stateRestriction()
		unknown = unknown || !known
		if r != nil {
			omitted = appendNew(omitted, r.Missing...)
		}
	}
	states := listed.cloudStates()
	for _, f := range listed.filters {
		omitted = appendNew(omitted, f.excludedStates(states)...)
	}
	return omitted, unknown
}

// cloudStates returns the state names of the clouds that the listing's data sources belong to.
func (listed listing) cloudStates() []provider.States {
	var out []provider.States
	for _, s := range listed.dataSources {
		knownProviders := s.instance.run.table
		if _, providerFacts := knownProviders.DataSource(s.resource.Type); providerFacts != nil {
			out = append(out, providerFacts.States...)
		}
	}
	return out
}

// listingLimit limits the number of combined listings. Beyond it the inner restrictions are dropped,
// which can only suppress findings.
const listingLimit = 64

func (v *Value) withListings(listings []listing) *Value {
	if len(listings) == 0 {
		return v
	}
	out := *v
	out.listings = listings
	return &out
}

// addFilter returns the listings of a for expression, given those of its collection and its `if` clause f.
func addFilter(listings []listing, f *filter) []listing {
	if len(listings) == 0 {
		return []listing{{filters: []*filter{f}}}
	}
	out := make([]listing, len(listings))
	for n, listed := range listings {
		out[n] = listing{dataSources: listed.dataSources, filters: append(slices.Clip(listed.filters), f)}
	}
	return out
}

// intersectListings returns the listings of elements that must pass both an outer and an inner listing.
func intersectListings(outer, inner []listing) []listing {
	switch {
	case len(outer) == 0:
		return inner
	case len(inner) == 0 || len(outer)*len(inner) > listingLimit:
		return outer
	}
	var out []listing
	for _, a := range outer {
		for _, b := range inner {
			out = append(out, listing{dataSources: appendNew(a.dataSources, b.dataSources...), filters: appendNew(a.filters, b.filters...)})
		}
	}
	return out
}
