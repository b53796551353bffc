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

// callBit returns the bit for Evaluator.Unanswered[index] in Causes.Calls, which is the set of unanswered
// calls that a value depends on.
func callBit(index int) uint64 {
	const lastBit = 63 // all further calls share it
	return 1 << min(index, lastBit)
}

// evalLookup evaluates Helm's `lookup`, for which there may be no cluster to ask. The result is:
//
//   - the object, if e.Lookup knows it
//   - an unknown value that renders as "not found", if it does not, or if an argument is encrypted
//   - a choice of the object and an unknown one, if values that cannot be read may override an argument
func (e *Evaluator) evalLookup(args []any) any {
	if e.Lookup == nil {
		return e.trackNewMap(map[string]any{})
	}
	// argsSummary has a digest of the arguments (id), a concrete value for each (standIn), and the reasons
	// why the real ones may differ (causes).
	argsSummary := e.summarize(args)

	// Charts repeat a call in every helper. Equal calls share one result, or alternatives would pile up.
	result := e.lookupsByArgs[argsSummary.id]
	if result == nil {
		result = &lookupResult{id: argsSummary.id, aliases: newSharedWriteRecord()}
		e.lookupsByArgs[argsSummary.id] = result
	}
	result.calls++
	if result.answer != nil {
		return result.answer
	}

	call := callWithStandIns(argsSummary)
	var answer Answer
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

// newSharedWriteRecord returns the record of what `set` and `merge` write to an unknown result. Calls in
// different branches share the result, so it counts as older than any branch.
func newSharedWriteRecord() *aliasNode {
	const createdAtStart = 0
	return newAliasNode(createdAtStart)
}

// callWithStandIns returns the call with the probable value of each argument.
func callWithStandIns(args *unknown) Call {
	var texts [4]string
	for i, standIn := range args.standIn.([]any) {
		texts[i], _ = standIn.(string)
	}
	argsAreMadeUp := args.standInIsFiller || args.causes.lackProbableValue() // as for an encrypted name
	return Call{APIVersion: texts[0], Kind: texts[1], Namespace: texts[2], Name: texts[3], Indirect: argsAreMadeUp}
}

// lookupResult is what all calls with the same arguments share.
type lookupResult struct {
	// id is the digest of the arguments.
	id    string
	calls int
	// answer is nil if there is none.
	answer any
	// aliases records what templates write to the unknown value that they get instead of an answer.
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
	// After a branch on an unknown condition, the evaluator undoes the branch's writes, except to maps that
	// were created inside it. Later calls share this object, so it is created as if outside all branches.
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
			field := e.unansweredValue(call, deriveUnknown(argsSummary, strings.Join(path, ".")), missing{})
			field.mayBeMissing = true
			field.aliases = newSharedWriteRecord()
			parent[path[len(path)-1]] = field
		}
	}
	if argsSummary.causes.Sources == 0 { // All arguments are known.
		return object
	}
	return e.objectOrUnknown(object, argsSummary)
}

// objectOrUnknown is the result of a call whose arguments are only probable: the object that they find or,
// if the real arguments differ, an unknown one.
func (e *Evaluator) objectOrUnknown(object map[string]any, argsSummary *unknown) *choice {
	found := e.summarize(object)
	other := deriveUnknown(argsSummary, "lookup", found.id)
	other.nonEmpty = len(object) > 0
	other.aliases = newSharedWriteRecord()
	return &choice{when: newCondition(argsSummary, "as assumed", likelyToHold), then: object, otherwise: other, size: 2}
}

// unansweredValue returns the unknown result of a call, and adds the call to e.Unanswered.
// Templates render standIn in its place.
func (e *Evaluator) unansweredValue(call Call, args *unknown, standIn any) *unknown {
	u := deriveUnknown(args, "lookup")
	u.standIn, u.standInIsFiller = standIn, false
	u.causes = u.causes.withoutActions() // the result has none of the arguments' text, which `tpl` could run
	// A call in a branch that the probable values do not take is not reported as unanswered.
	if e.inUntakenBranch(Assumed) {
		u.causes.Sources |= Assumed
		return u
	}
	i := slices.Index(e.Unanswered, call)
	if i < 0 {
		i = len(e.Unanswered)
		e.Unanswered = append(e.Unanswered, call)
	}
	u.causes = u.causes.With(Causes{Sources: Lookup, Calls: callBit(i)})
	return u
}

// CallsIn lists the calls that the causes refer to.
func (c Causes) CallsIn(unanswered []Call) (calls []Call) {
	for i, call := range unanswered {
		if c.Calls&callBit(i) != 0 {
			calls = append(calls, call)
		}
	}
	return calls
}
