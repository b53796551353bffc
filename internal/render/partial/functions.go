package partial

import (
	"slices"
	"strings"
)

// evalFunction calls a template function with arguments that may be unknown, or a choice between two
// values. Functions that only pass values on, such as `default`, are modelled here, so that the known
// parts of their arguments stay known. The others give an unknown result if any argument is partly unknown.
func (e *Evaluator) evalFunction(name string, args []any) (any, error) {
	for i := range args {
		args[i] = e.narrowToBranch(args[i]) // an enclosing `if` may settle a choice
	}
	if functionClasses[name] == unclassified {
		e.giveUp("it is unknown what the function %s does with its arguments", name)
	}
	name = withoutMustPrefix(name)
	for _, family := range []func(string, []any) (any, bool, error){e.logicFunction, e.mapFunction, e.listFunction, e.textFunction} {
		if result, handled, err := family(name, args); handled {
			return result, err
		}
	}
	if functionClasses[name] == modelled { // only the families above implement it, and none accepted the call
		return nil, e.errorf("wrong number of args for %s", name)
	}
	return e.applyOpaque(name, args)
}

// withoutMustPrefix maps a modelled function such as mustMerge to merge. They differ only in how they fail.
func withoutMustPrefix(name string) string {
	switch name {
	case "mustMerge", "mustMergeOverwrite", "mustDeepCopy", "mustAppend", "mustPush", "mustPrepend", "mustFirst", "mustLast", "mustToYaml", "mustToJson":
		rest := strings.TrimPrefix(name, "must")
		return strings.ToLower(rest[:1]) + rest[1:]
	}
	return name
}

// applyOpaque calls a function of which the evaluator has no model of its own.
func (e *Evaluator) applyOpaque(name string, args []any) (any, error) {
	return e.apply(name, functionClasses[name], args, func(args []any) (any, error) { return e.call(name, args) })
}

// apply computes an operation. If an argument is partly unknown, so is the result. The operation then
// runs on the stand-ins, to give the value that is rendered: if the stand-in of .secret is "hidden", that
// of `upper .secret` is "HIDDEN". A failure with stand-ins is no error, since the real values may work.
func (e *Evaluator) apply(name string, c functionClass, args []any, operation func([]any) (any, error)) (any, error) {
	if e.isFullyKnown(args) {
		return operation(args)
	}
	argsSummary := e.summarize(args)
	standIns := argsSummary.standIn.([]any)
	lacksProbableValue := argsSummary.standInIsFiller
	for i, arg := range args {
		if lacksProbableValue && standIns[i] == nil && isSymbolic(arg) {
			standIns[i] = fillerText // any text will do, whereas nil would fail most functions
		}
	}

	u := deriveUnknown(argsSummary, name)
	u.causes.tplActions = actionsInResult(name, args, u.causes.tplActions) // in case the result goes to `tpl`
	var err error
	if u.standIn, err = operation(standIns); err != nil {
		u.standIn = nil
		u.standInIsFiller = true
		u.causes.tplActions = u.causes.tplActions.possiblyOutsideStandIn()
	}

	// Record which maps the result may refer to, in case the template modifies it later.
	switch c {
	case computing: // a scalar, which holds no map
		u.shape = scalarShape
	case building: // a new value, which shares no map with the arguments
		u.aliases = newAliasNode(e.nextTimestamp())
	default:
		u.aliases = e.aliasNodeFor(args...)
	}
	if slices.Contains(selectorFunctions, name) {
		u.possibleTexts = e.visibleTexts(args[0]) // in case the result names a template for `include`
	}
	if slices.Contains(keepTextNonEmpty, name) && len(args) == 1 {
		source, _ := args[0].(*unknown)
		isNonEmptyText := source != nil && source.nonEmpty && source.typeKnown
		u.nonEmpty, u.typeKnown = isNonEmptyText, isNonEmptyText
	}
	return u, nil
}

// keepTextNonEmpty are functions that never turn a text into an empty one, so that the default in
// `.secret | b64enc | default "x"` is known to be unused.
var keepTextNonEmpty = []string{"b64enc", "quote", "squote", "upper", "lower", "sha256sum"}
