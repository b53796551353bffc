package partial

import (
	"slices"
	"strings"
)

// Call is a call of `lookup`. Without a name it asks for a list.
type Call struct {
	APIVersion, Kind, Namespace, Name string
	// Indirect is true if the arguments are not known either.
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

// maxCalls is how many calls Causes tell apart.
const maxCalls = 64

func (e *Evaluator) lookup(args []any) any {
	if e.Lookup == nil {
		return e.created(map[string]any{})
	}
	// Charts repeat a call in every helper. Its results must be one value, or they pile up as
	// alternatives of whatever holds them.
	given := e.summarize(args)
	result := e.found[given.id]
	if result == nil {
		result = &lookupResult{id: given.id, contents: newContents(0)}
		e.found[given.id] = result
	}
	result.calls++
	if result.answer != nil {
		return result.answer
	}
	var texts [4]string
	for i, standIn := range given.standIn.([]any) {
		texts[i], _ = standIn.(string)
	}
	call := Call{APIVersion: texts[0], Kind: texts[1], Namespace: texts[2], Name: texts[3]}
	var answer Answer
	if call.Indirect = given.invented || given.causes.Has(Encrypted|Lookup); !call.Indirect {
		answer = e.Lookup(call)
	}
	if !answer.Known {
		u := e.unanswered(call, given, map[string]any{})
		u.contents = result.contents
		return u
	}
	result.answer = e.answered(call, given, answer)
	e.noteMaps(result.answer, result)
	return result.answer
}

// lookupResult is what all calls with the same arguments share.
type lookupResult struct {
	id    string
	calls int
	// answer is nil if there is none. The unknown results then have the contents.
	answer   any
	contents *contents
}

// detachLookup prepares a write to a map. Helm gives each call of `lookup` an object of its own,
// so no other call may see the write.
func (e *Evaluator) detachLookup(m map[string]any) {
	result := e.lookedUp[address(m)]
	if result == nil || e.found[result.id] != result {
		return
	}
	if result.calls > 1 {
		e.giveUp("a template may modify an object that it looks up more than once")
	}
	delete(e.found, result.id)
}

// noteMaps records that the maps of a value belong to a result.
func (e *Evaluator) noteMaps(v any, result *lookupResult) {
	switch v := v.(type) {
	case *choice:
		e.noteMaps(v.then, result)
	case map[string]any:
		e.lookedUp[address(v)] = result
		for _, entry := range v {
			e.noteMaps(entry, result)
		}
	case []any:
		for _, item := range v {
			e.noteMaps(item, result)
		}
	}
}

func (e *Evaluator) answered(call Call, given *unknown, answer Answer) any {
	// The object outlives the branch that asks first.
	branches := e.branches
	e.branches = nil
	defer func() { e.branches = branches }()
	object := e.clone(answer.Object, false, 0).(map[string]any)
	for _, path := range answer.Unknown {
		parent := object
		for _, key := range path[:len(path)-1] {
			parent, _ = asMap(parent[key])
		}
		if parent != nil {
			field := e.unanswered(call, derive(given, strings.Join(path, ".")), missing{})
			field.optional, field.contents = true, newContents(0)
			parent[path[len(path)-1]] = field
		}
	}
	if given.causes.Sources == 0 {
		return object
	}
	// Other arguments would find another object.
	found := e.summarize(object)
	other := derive(given, "lookup", found.id)
	other.filled, other.contents = len(object) > 0, newContents(0)
	return &choice{ask(given, "as assumed", true), object, other, 2}
}

func (e *Evaluator) unanswered(call Call, args *unknown, standIn any) *unknown {
	u := derive(args, "lookup")
	u.standIn, u.invented, u.causes = standIn, false, u.causes.withoutCode()
	// A call that only other values than the assumed ones make is not asked for.
	if e.unlikely(Assumed) {
		u.causes.Sources |= Assumed
		return u
	}
	i := slices.Index(e.Unanswered, call)
	if i < 0 {
		i, e.Unanswered = len(e.Unanswered), append(e.Unanswered, call)
	}
	u.causes = u.causes.With(Causes{Sources: Lookup, Calls: 1 << min(i, maxCalls-1)})
	return u
}

// Among lists the calls that the causes refer to.
func (c Causes) Among(unanswered []Call) (calls []Call) {
	for i, call := range unanswered {
		if c.Calls&(1<<min(i, maxCalls-1)) != 0 {
			calls = append(calls, call)
		}
	}
	return calls
}
