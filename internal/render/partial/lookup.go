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
	if found, ok := e.found[given.id]; ok {
		return found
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
		return e.unanswered(call, given, map[string]any{})
	}
	e.found[given.id] = e.answered(call, given, answer)
	return e.found[given.id]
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
			field.optional, parent[path[len(path)-1]] = true, field
		}
	}
	if given.causes.Sources == 0 {
		return object
	}
	// Other arguments would find another object.
	found := e.summarize(object)
	other := derive(given, "lookup", found.id)
	other.filled = len(object) > 0
	return &choice{ask(given, "as assumed", true), object, other, 2}
}

func (e *Evaluator) unanswered(call Call, args *unknown, standIn any) *unknown {
	u := derive(args, "lookup")
	u.standIn, u.invented = standIn, false
	// A call that only other values than the assumed ones make is not asked for.
	if e.unlikely(Assumed) {
		u.causes.Sources |= Assumed
		return u
	}
	i := slices.Index(e.Unanswered, call)
	if i < 0 {
		i, e.Unanswered = len(e.Unanswered), append(e.Unanswered, call)
	}
	u.causes = u.causes.With(Causes{Lookup, 1 << min(i, maxCalls-1)})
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
