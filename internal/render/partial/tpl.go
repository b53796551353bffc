package partial

import (
	"maps"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

// tpl evaluates Helm's `tpl`, whose text may be wholly or partly unknown.
//
// An unknown value has a stand-in, with which rendering goes on: its probable value, or else arbitrary filler.
//
//   - Text from an unreadable input is assumed to have no {{ actions }}, so `tpl .secret .` is just .secret.
//   - Suppose that values.yaml sets name to "{{ .Release.Name }}", and an unreadable Secret may override it.
//     The result then has two alternatives: the output of that stand-in, and an unknown value.
func (e *Evaluator) tpl(source, dot any) (any, error) {
	switch source := e.narrowToBranch(source).(type) {
	case string:
		return e.tplString(source, dot)
	case *choice: // one of two values, depending on an unknown condition
		return e.evalEachAlternative(source, func(side any) (any, error) { return e.tpl(side, dot) })
	case Text: // literal text with unknown parts
		u := source.summary()
		u.standInIsFiller = false // its literal parts are worth running, even with filler between them
		return e.tplUnknown(source, u, dot)
	case *unknown:
		return e.tplUnknown(source, withWritesSoFar(source), dot)
	}
	return nil, e.errorf("wrong type for value; expected string; got %T", source)
}

// tplUnknown takes the text both as it was given, and summarized as one unknown value.
func (e *Evaluator) tplUnknown(source any, summary *unknown, dot any) (any, error) {
	standIn, _ := summary.standIn.(string)
	// tplActions says which {{ actions }} may have gone into the value, even if its stand-in does not show them.
	mayHaveHiddenActions := summary.causes.tplActions.has(actionsOutsideStandIn)
	mayHaveActions := mayHaveHiddenActions || strings.Contains(standIn, "{{")
	if !mayHaveActions {
		return source, nil
	}
	return e.evalStandInOrElse(summary,
		func(text string) (any, error) { return e.tplString(text, dot) },
		func() (any, error) { return e.tplOtherThanStandIn(summary, dot), nil },
	)
}

// tplOtherThanStandIn returns the output for a text that differs from its stand-in. It depends on dot only
// if the text may have actions that running the stand-in has not covered.
func (e *Evaluator) tplOtherThanStandIn(text *unknown, dot any) *unknown {
	actions := text.causes.tplActions
	if !actions.has(actionsOutsideStandIn) { // It has no hidden actions.
		output := deriveUnknown(text, "tpl")
		output.causes = output.causes.withoutActions()
		return output
	}

	// Hidden actions cannot be run, so the output depends on all that they can read. They may also modify
	// a map in dot, as `set` does, or `include` a template that does.
	mayModifyMaps := actions.has(modifyingActions) || (actions.has(callingActions) && e.anyTemplateModifiesMaps())
	return e.skipTemplate(text, dot, mayModifyMaps)
}

var parseTpl = memoize(func(source string) (*File, error) { return Parse("", source) })

// tplString runs a known text. Its definitions last only for this call.
func (e *Evaluator) tplString(source string, dot any) (any, error) {
	if !strings.Contains(source, "{{") {
		return strings.ReplaceAll(source, noValue, ""), nil
	}
	const bytesPerParsedAction = 1024
	e.budget.Allocate(len(source) + bytesPerParsedAction*strings.Count(source, "{{"))
	if strings.Count(source, "{{") > sandbox.MaxActions {
		e.budget.Exceed("tpl: the template has more than %d actions", sandbox.MaxActions)
	}
	f, err := parseTpl(source)
	if err != nil {
		return nil, e.errorf("cannot parse template")
	}
	if len(f.defines) > 0 {
		templates := e.templates
		defer func() { e.templates = templates }()
		e.templates = maps.Clone(templates)
		e.addDefinitions(f)
	}
	output, err := e.capture(definition{f, f.main}, dot)
	for i := range output {
		output[i].text = strings.ReplaceAll(output[i].text, noValue, "")
	}
	return e.takeValue(output), err
}
