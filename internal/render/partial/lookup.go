package partial

import (
	"slices"
	"strings"
)

// Call is a call of Helm's `lookup`. Without a name it asks for a list.
type Call struct {
	APIVersion, Kind, Namespace, Name string
	// Indirect is true if the arguments are unknown, so that the call cannot be answered.
	Indirect bool
}

// Answer is the result of a Call.
type Answer struct {
	// Known is false if there is no answer.
	Known bool
	// Object is empty if nothing is found.
	Object map[string]any
	// Unknown are the paths of the fields of Object that have no answer.
	Unknown [][]string
}

// maxCalls is how many calls Causes.Calls has bits for.
const maxCalls = 64

// evalLookup returns the object that `lookup` finds, or an unknown value if there is no answer.
func (e *Evaluator) evalLookup(args []any) any {
	if e.Lookup == nil {
		return e.trackNewMap(map[string]any{})
	}
	// Charts repeat a call in every helper. Equal calls share one result, or alternatives would pile up.
	argsSummary := e.summarize(args)
	result := e.lookupsByArgs[argsSummary.id]
	if result == nil {
		result = &lookupResult{id: argsSummary.id, aliases: newAliasNode(0)}
		e.lookupsByArgs[argsSummary.id] = result
	}
	result.calls++
	if result.answer != nil {
		return result.answer
	}

	var texts [4]string
	for i, standIn := range argsSummary.standIn.([]any) {
		texts[i], _ = standIn.(string)
	}
	call := Call{APIVersion: texts[0], Kind: texts[1], Namespace: texts[2], Name: texts[3]}
	var answer Answer
	call.Indirect = argsSummary.arbitraryStandIn || argsSummary.causes.Has(Encrypted|Lookup)
	if !call.Indirect {
		answer = e.Lookup(call)
	}
	if !answer.Known {
		u := e.unansweredValue(call, argsSummary, map[string]any{})
		u.aliases = result.aliases
		return u
	}
	result.answer = e.answeredValue(call, argsSummary, answer)
	e.trackLookupMaps(result.answer, result)
	return result.answer
}

// lookupResult is what all calls with the same arguments share.
type lookupResult struct {
	id    string
	calls int
	// answer is nil if there is none. The unknown results then share aliases.
	answer  any
	aliases *aliasNode
}

// detachLookup stops sharing a result that is about to be modified: Helm gives each call its own object.
func (e *Evaluator) detachLookup(m map[string]any) {
	result := e.lookupsByMap[address(m)]
	if result == nil || e.lookupsByArgs[result.id] != result {
		return
	}
	if result.calls > 1 {
		e.giveUp("a template may modify an object that it looks up more than once")
	}
	delete(e.lookupsByArgs, result.id)
}

// trackLookupMaps records that the maps of a value belong to a result.
func (e *Evaluator) trackLookupMaps(v any, result *lookupResult) {
	switch v := v.(type) {
	case *choice:
		e.trackLookupMaps(v.then, result)
	case map[string]any:
		e.lookupsByMap[address(v)] = result
		for _, entry := range v {
			e.trackLookupMaps(entry, result)
		}
	case []any:
		for _, item := range v {
			e.trackLookupMaps(item, result)
		}
	}
}

// answeredValue converts an Answer to a template value, with unknown values for its Unknown fields.
func (e *Evaluator) answeredValue(call Call, argsSummary *unknown, answer Answer) any {
	// The object outlives the branch that asks first, so no branch may own its maps.
	branches := e.branches
	e.branches = nil
	defer func() { e.branches = branches }()
	object := e.deepCopy(answer.Object).(map[string]any)
	for _, path := range answer.Unknown {
		parent := object
		for _, key := range path[:len(path)-1] {
			parent, _ = asMap(parent[key])
		}
		if parent != nil {
			field := e.unansweredValue(call, derive(argsSummary, strings.Join(path, ".")), missing{})
			field.optional, field.aliases = true, newAliasNode(0)
			parent[path[len(path)-1]] = field
		}
	}
	if argsSummary.causes.Sources == 0 {
		return object
	}
	// The arguments are only assumed, and other ones would find another object.
	found := e.summarize(object)
	other := derive(argsSummary, "lookup", found.id)
	other.nonEmpty, other.aliases = len(object) > 0, newAliasNode(0)
	return &choice{newCondition(argsSummary, "as assumed", true), object, other, 2}
}

// unansweredValue returns the unknown result of a call, and adds the call to e.Unanswered.
func (e *Evaluator) unansweredValue(call Call, args *unknown, standIn any) *unknown {
	u := derive(args, "lookup")
	u.standIn, u.arbitraryStandIn, u.causes = standIn, false, u.causes.withoutActions()
	// A call in a branch that the probable values do not take is not reported as unanswered.
	if e.inUnlikelyBranch(Assumed) {
		u.causes.Sources |= Assumed
		return u
	}
	i := slices.Index(e.Unanswered, call)
	if i < 0 {
		i = len(e.Unanswered)
		e.Unanswered = append(e.Unanswered, call)
	}
	u.causes = u.causes.With(Causes{Sources: Lookup, Calls: 1 << min(i, maxCalls-1)})
	return u
}

// CallsIn lists the calls that the causes refer to.
func (c Causes) CallsIn(unanswered []Call) (calls []Call) {
	for i, call := range unanswered {
		if c.Calls&(1<<min(i, maxCalls-1)) != 0 {
			calls = append(calls, call)
		}
	}
	return calls
}
