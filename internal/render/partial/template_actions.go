package partial

import (
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"text/template/parse"
)

// actionSet says which {{ actions }} an unknown text may contain, in case a chart passes it to `tpl`. Text
// from an unreadable input is assumed to have none. But such an input may select visible text that has some:
//
//	{{ $texts := dict "a" "{{ .size }}" }}
//	{{ tpl (get $texts .secret) . }}
//
// An unknown value is rendered as a concrete one, its stand-in. The stand-in for the result of `get` is empty,
// yet the real text may read .size.
type actionSet uint8

const (
	// standInActions are all in the stand-in, so evaluating the stand-in covers them.
	standInActions actionSet = 1 << iota
	// actionsOutsideStandIn may be missing from the stand-in. They can read anything.
	actionsOutsideStandIn
	// modifyingActions may modify a map.
	modifyingActions
	// callingActions may run other templates.
	callingActions
)

func (set actionSet) has(actions actionSet) bool { return set&actions != 0 }

// possiblyOutsideStandIn returns the actions of a value that is selected or computed from one with these actions. The
// new stand-in may have lost some that the real text has.
func (set actionSet) possiblyOutsideStandIn() actionSet {
	if set == 0 {
		return 0
	}
	return set | actionsOutsideStandIn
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
		return actionsOutsideStandIn | modifyingActions
	}
	set, _ := completeActions(text) // it does not fail
	return set
}

var completeActions = memoize(func(text string) (actionSet, error) {
	set := standInActions
	for _, action := range actionPattern.FindAllString(text, -1) {
		if modifyingCall.MatchString(action) {
			set |= modifyingActions
		}
		if templateCall.MatchString(action) {
			set |= callingActions
		}
	}
	return set, nil
})

// actionsIn finds the actions in a known value, such as a text or the files of a chart.
func actionsIn(v reflect.Value) (set actionSet) {
	switch {
	case v.Kind() == reflect.String:
		return actionsInText(v.String())
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		return actionsInText(string(v.Bytes()))
	case v.Kind() == reflect.Slice, v.Kind() == reflect.Map:
		for _, element := range v.Seq2() {
			set |= actionsIn(element)
		}
	}
	return set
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
	case "b64dec", "b32dec", "decryptAES": // decoding may reveal any action
		// If the encoded text is one input value, its stand-in shows whatever of it is visible. If a template has
		// assembled it, it may also hide a call of `set` or `merge`.
		encoded, isUnknown := args[len(args)-1].(*unknown)
		isSingleInputValue := isUnknown && (encoded.isRawChartValue || encoded.typeKnown)
		if isSingleInputValue {
			return inArgs | actionsOutsideStandIn
		}
		return inArgs | actionsOutsideStandIn | modifyingActions
	}
	return inArgs.possiblyOutsideStandIn()
}

// mayModifyMaps reports whether a template, or one that it calls, may modify a map.
func (e *Evaluator) mayModifyMaps(name string, visited map[string]bool) bool {
	d := e.templates[name]
	if visited[name] || d.tree == nil {
		return false
	}
	visited[name] = true
	effects := d.file.effects[d.tree]()
	return effects.mayModifyMaps || slices.ContainsFunc(effects.callees, func(callee string) bool { return e.mayModifyMaps(callee, visited) })
}

// templateEffects is what the text of one template shows about its writes.
type templateEffects struct {
	// mayModifyMaps is true if it calls a function such as `set`, or a template whose name is computed.
	mayModifyMaps bool
	// callees are the templates on which the answer otherwise depends.
	callees []string
}

func effectsOf(tree *parse.Tree) templateEffects {
	var callees []string
	for _, action := range actionPattern.FindAllString(tree.Root.String(), -1) {
		if modifyingCall.MatchString(action) {
			return templateEffects{mayModifyMaps: true}
		}
		for _, call := range templateCall.FindAllStringSubmatch(action, -1) {
			callee, err := strconv.Unquote(call[1])
			if err != nil { // The name is computed.
				return templateEffects{mayModifyMaps: true}
			}
			callees = append(callees, callee)
		}
	}
	return templateEffects{callees: callees}
}

// anyTemplateModifiesMaps reports whether any named template has a function that modifies a map.
func (e *Evaluator) anyTemplateModifiesMaps() bool {
	for _, d := range e.templates {
		isDefineBlock := d.tree != nil && d.tree != d.file.main
		if isDefineBlock && d.file.definesModifier() {
			return true
		}
	}
	return false
}
