package partial

import (
	"maps"
	"slices"
)

// includeAny evaluates Helm's `include`, whose first argument may be unknown:
//
//	{{ include .Values.size . }}
//
// If size is "small", but a Secret that cannot be read may override it, then "small" is its stand-in. That
// template is run, and a second branch covers every other name.
func (e *Evaluator) includeAny(name, dot any) (any, error) {
	switch name := e.narrowToBranch(name).(type) {
	case string:
		return e.include(name, dot)
	case *choice: // one of two names, depending on an unknown condition
		return e.evalEachAlternative(name, func(side any) (any, error) { return e.includeAny(side, dot) })
	}
	unknownName := e.summarize(name)
	return e.evalStandInOrElse(unknownName,
		func(standIn string) (any, error) { return e.include(standIn, dot) },
		func() (any, error) { return e.includeOtherThanStandIn(unknownName, dot) },
	)
}

// includeOtherThanStandIn runs each template that the name may select, if those can be listed.
func (e *Evaluator) includeOtherThanStandIn(name *unknown, dot any) (any, error) {
	if candidates := e.visibleTexts(name); candidates != nil {
		return e.includeOneOf(name, candidates, dot)
	}
	mayModifyMaps := e.anyTemplateModifiesMaps()
	// An encrypted name has no probable value, so no real template has been run for this call.
	if mayModifyMaps && name.causes.Has(Encrypted) && e.isLargeContext(dot) {
		e.giveUp("a template whose name is encrypted may modify any of more than %d maps", maxAliases)
	}
	return e.skipTemplate(name, dot, mayModifyMaps), nil
}

// evalStandInOrElse evaluates both cases for an unknown template name or text: run for the case that it
// equals its stand-in, and otherwise for the case that it differs.
func (e *Evaluator) evalStandInOrElse(u *unknown, run func(string) (any, error), otherwise func() (any, error)) (any, error) {
	standIn, isText := u.standIn.(string)
	hasProbableText := isText && !u.standInIsFiller
	if !hasProbableText {
		return otherwise()
	}
	equalsStandIn := newCondition(u, "as assumed", likelyToHold)
	return e.evalIfElse(equalsStandIn, func() (any, error) { return run(standIn) }, otherwise)
}

// capture returns the output of a template, in a buffer for takeValue.
func (e *Evaluator) capture(d definition, dot any) (Text, error) {
	callerOutput := e.output
	e.output = e.newBuffer()
	err := e.runTemplate(d, dot)
	captured := e.output
	e.output = callerOutput
	return captured, err
}

// maxRecursion ends a recursion that only an unknown value would end.
const maxRecursion = 3

// include runs a named template. Deep recursion in a branch that the stand-ins do not take is skipped.
func (e *Evaluator) include(name string, dot any) (any, error) {
	d, ok := e.templates[name]
	if !ok {
		return nil, e.errorf("no template %q is defined", name)
	}
	if e.callDepth[name] >= maxRecursion && e.inUntakenBranch(anySource) {
		return e.skipTemplate(name, dot, e.mayModifyMaps(name, map[string]bool{})), nil
	}
	e.callDepth[name]++
	text, err := e.capture(d, dot)
	e.callDepth[name]--
	return e.takeValue(text), err
}

// skipTemplate returns the output of a template that is not evaluated: an unknown value that depends on
// all that the template can read. If it may modify maps, those become unknown too.
func (e *Evaluator) skipTemplate(template, dot any, mayModifyMaps bool) *unknown {
	// The output counts as changed if the arguments or the source of any template change.
	arguments := e.summarize([]any{template, dot})
	output := deriveUnknown(arguments, "any output", e.sourcesDigest)

	// It is a text without a probable value. It may repeat {{ actions }} of the arguments, which `tpl` would run.
	output.standInIsFiller, output.shape = true, scalarShape
	output.causes.tplActions = output.causes.tplActions.possiblyOutsideStandIn()

	// Whatever makes an enclosing `if` unknown, such as encryption, is also a cause of the unknown output.
	for _, enclosing := range e.branches {
		output.causes.Sources |= enclosing.when.causes.Sources
	}

	if mayModifyMaps && !e.isLargeContext(dot) {
		anyMapInDot := deriveUnknown(output, "reachable")
		anyMapInDot.aliases = e.aliasNodeFor(dot)
		e.writeThroughUnknown(anyMapInDot, modification{operation: "a template that depends on a hidden input", value: dot, deep: true})
	}
	return output
}

// isLargeContext reports whether a value holds too many maps to make them all unknown. Large
// charts keep scratch values in their root context, so nothing of them would stay known. The
// writes of a skipped template are then not followed, which the manual states as a limit.
func (e *Evaluator) isLargeContext(dot any) bool {
	found := map[uintptr]bool{}
	for queue := []any{dot}; len(queue) > 0 && len(found) <= maxAliases; queue = queue[1:] {
		e.chargeVisit(0)
		if m, _ := asMap(queue[0]); m != nil && !found[address(m)] {
			found[address(m)] = true
			queue = slices.AppendSeq(queue, maps.Values(m))
		}
		switch v := queue[0].(type) {
		case []any:
			queue = append(queue, v...)
		case *choice:
			queue = append(queue, v.then, v.otherwise)
		}
	}
	return len(found) > maxAliases
}
