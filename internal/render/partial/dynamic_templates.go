package partial

import (
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

// This file evaluates Helm's `include` and `tpl` when the template's name or text is unknown. An
// unknown value has a stand-in, a concrete value that is used in its place. Text from an unreadable
// input is assumed to have no {{ actions }}, but an unknown value may also contain visible text that
// has some. A template that cannot be run is skipped: its output is unknown, and so are the maps that
// it may modify.

// actionSet says which template actions an unknown text may contain.
type actionSet uint8

const (
	// standInActions are all in the stand-in, so evaluating the stand-in covers them.
	standInActions actionSet = 1 << iota
	// unseenActions may be missing from the stand-in. They can read anything.
	unseenActions
	// modifyingActions may modify a map.
	modifyingActions
	// callingActions may run other templates.
	callingActions
)

// derived returns the actions of a value that is selected or computed from one with these actions.
func (c actionSet) derived() actionSet {
	if c == 0 {
		return 0
	}
	return c | unseenActions
}

var (
	actionPattern = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
	modifyingCall = regexp.MustCompile(`[\s({|](?:set|unset|(?:mustM|m)erge(?:Overwrite)?)[\s)}|]`)
	// templateCall captures the name of the template, if that is a constant.
	templateCall = regexp.MustCompile(`[\s({|](?:(?:include|template|block)\s+("[^"]*")|include\s|tpl\s)`)
)

func actionsInText(text string) actionSet {
	start := strings.LastIndex(text, "{{")
	switch {
	case start < 0:
		return 0
	case !strings.Contains(text[start:], "}}"): // an unknown value may complete the action
		return unseenActions | modifyingActions
	}
	c := standInActions
	for _, one := range actionPattern.FindAllString(text, -1) {
		if modifyingCall.MatchString(one) {
			c |= modifyingActions
		}
		if templateCall.MatchString(one) {
			c |= callingActions
		}
	}
	return c
}

// actionsIn finds the actions in a known value, such as a text or the files of a chart.
func actionsIn(v reflect.Value) (c actionSet) {
	switch {
	case v.Kind() == reflect.String:
		return actionsInText(v.String())
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		return actionsInText(string(v.Bytes()))
	case v.Kind() == reflect.Slice, v.Kind() == reflect.Map:
		for _, element := range v.Seq2() {
			c |= actionsIn(element)
		}
	}
	return c
}

// actionsInResult returns the actions in the result of a function, given those in its arguments.
func actionsInResult(name string, args []any, inArgs actionSet) actionSet {
	switch name {
	case "toYaml", "toJson", "toString", "quote", "squote", "print", "cat": // these keep all of their arguments
		return inArgs
	case "printf":
		if format, known := args[0].(string); known && !strings.Contains(format, "{{") {
			return inArgs
		}
	case "b64dec", "b32dec", "decryptAES":
		if u, ok := args[len(args)-1].(*unknown); ok && (u.rawInput || u.typeKnown) {
			return inArgs | unseenActions // a single input value, whose stand-in shows any visible text
		}
		return inArgs | unseenActions | modifyingActions
	}
	return inArgs.derived()
}

// mayModifyMaps reports whether a template, or one that it calls, may modify a map.
func (e *Evaluator) mayModifyMaps(name string, visited map[string]bool) bool {
	d := e.templates[name]
	if visited[name] || d.tree == nil {
		return false
	}
	visited[name] = true
	for _, one := range actionPattern.FindAllString(d.tree.Root.String(), -1) {
		if modifyingCall.MatchString(one) {
			return true
		}
		for _, call := range templateCall.FindAllStringSubmatch(one, -1) {
			callee, err := strconv.Unquote(call[1])
			if err != nil || e.mayModifyMaps(callee, visited) {
				return true
			}
		}
	}
	return false
}

// anyTemplateModifiesMaps reports whether any named template has a function that modifies a map.
func (e *Evaluator) anyTemplateModifiesMaps() bool {
	for _, d := range e.templates {
		if d.tree != nil && d.tree != d.file.main && d.file.definesModifier() {
			return true
		}
	}
	return false
}

// capture returns the output of a template.
func (e *Evaluator) capture(d definition, dot any) (Text, error) {
	output := e.output
	e.output = nil
	err := e.runTemplate(d, dot)
	output, e.output = e.output, output
	return output, err
}

// maxRecursion ends a recursion that only an unknown value would end.
const maxRecursion = 3

// include runs a named template. Deep recursion in a branch that the stand-ins do not take is skipped.
func (e *Evaluator) include(name string, dot any) (any, error) {
	d, ok := e.templates[name]
	if !ok {
		return nil, e.errorf("no template %q is defined", name)
	}
	if e.callDepth[name] >= maxRecursion && e.inUnlikelyBranch(anySource) {
		return e.skipTemplate(name, dot, e.mayModifyMaps(name, map[string]bool{})), nil
	}
	e.callDepth[name]++
	text, err := e.capture(d, dot)
	e.callDepth[name]--
	return text.value(), err
}

// skipTemplate returns the output of a template that is not evaluated: an unknown value that depends on
// all that the template can read. If it may modify maps, those become unknown too.
func (e *Evaluator) skipTemplate(template, dot any, modifies bool) *unknown {
	output := derive(e.summarize([]any{template, dot}), "any output", e.sourcesDigest)
	output.arbitraryStandIn, output.shape = true, scalarShape
	output.causes.actions = output.causes.actions.derived()
	for _, b := range e.branches {
		output.causes.Sources |= b.when.causes.Sources
	}
	if modifies && !e.isLargeContext(dot) {
		reachable := derive(output, "reachable")
		reachable.aliases = e.aliasNodeFor(dot)
		e.writeThroughUnknown(reachable, modification{operation: "a template that depends on a hidden input", value: dot, deep: true})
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

// includeAny calls a template whose name may be unknown.
func (e *Evaluator) includeAny(name, dot any) (any, error) {
	switch name := e.narrowToBranch(name).(type) {
	case string:
		return e.include(name, dot)
	case *choice:
		return e.evalEachSide(name, func(side any) (any, error) { return e.includeAny(side, dot) })
	}
	u := e.summarize(name)
	standIn := func(name string) (any, error) { return e.include(name, dot) }
	other := func() (any, error) {
		if texts := e.visibleTexts(u); texts != nil {
			return e.includeOneOf(u, texts, dot)
		}
		return e.skipTemplate(u, dot, e.anyTemplateModifiesMaps()), nil
	}
	return e.evalStandInOrElse(u, standIn, other)
}

// evalStandInOrElse evaluates both cases for an unknown template name or text: run for the case that it
// equals its stand-in, and otherwise for the case that it differs.
func (e *Evaluator) evalStandInOrElse(u *unknown, run func(string) (any, error), otherwise func() (any, error)) (any, error) {
	standIn, isText := u.standIn.(string)
	if !isText || u.arbitraryStandIn {
		return otherwise()
	}
	return e.evalIfElse(newCondition(u, "as assumed", true), func() (any, error) { return run(standIn) }, otherwise)
}

func (e *Evaluator) tpl(source, dot any) (any, error) {
	switch source := e.narrowToBranch(source).(type) {
	case string:
		return e.tplString(source, dot)
	case *choice:
		return e.evalEachSide(source, func(side any) (any, error) { return e.tpl(side, dot) })
	case Text:
		u := source.summary()
		u.arbitraryStandIn = false
		return e.tplUnknown(source, u, dot)
	case *unknown:
		return e.tplUnknown(source, e.withCurrentEdits(source), dot)
	}
	return nil, e.errorf("wrong type for value; expected string; got %T", source)
}

// tplUnknown evaluates `tpl` on a partly unknown text, whose summary is u. Without actions it is unchanged.
func (e *Evaluator) tplUnknown(source any, u *unknown, dot any) (any, error) {
	actions := u.causes.actions
	if text, _ := u.standIn.(string); actions&unseenActions == 0 && !strings.Contains(text, "{{") {
		return source, nil
	}
	standIn := func(text string) (any, error) { return e.tplString(text, dot) }
	other := func() (any, error) {
		if actions&unseenActions == 0 {
			output := derive(u, "tpl")
			output.causes = output.causes.withoutActions()
			return output, nil
		}
		modifies := actions&modifyingActions != 0 || actions&callingActions != 0 && e.anyTemplateModifiesMaps()
		return e.skipTemplate(u, dot, modifies), nil
	}
	return e.evalStandInOrElse(u, standIn, other)
}

func (e *Evaluator) tplString(source string, dot any) (any, error) {
	if !strings.Contains(source, "{{") {
		return strings.ReplaceAll(source, noValue, ""), nil
	}
	e.budget.Allocate(len(source) + 1024*strings.Count(source, "{{"))
	if strings.Count(source, "{{") > sandbox.MaxActions {
		e.budget.Exceed("tpl: the template has more than %d actions", sandbox.MaxActions)
	}
	f, err := Parse("", source)
	if err != nil {
		return nil, e.errorf("cannot parse template")
	}
	if len(f.defines) > 0 {
		templates := e.templates
		defer func() { e.templates = templates }()
		e.templates = maps.Clone(templates)
		e.addDefinitions(f)
	}
	text, err := e.capture(definition{f, f.main}, dot)
	for i := range text {
		text[i].text = strings.ReplaceAll(text[i].text, noValue, "")
	}
	return text.value(), err
}

// giveUp ends an evaluation that cannot track the unknown values any further. It does not return.
func (e *Evaluator) giveUp(format string, args ...any) {
	e.budget.Exceed(format, args...)
}
