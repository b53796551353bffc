package partial

import "slices"

// A chart may choose a template by a value that is unknown here:
//
//	{{ include (get (dict "a" "small" "b" "large") .secret) . }}
//
// The name is unknown too, but it can only be one of the texts in the dict. So only the templates
// "small" and "large" need to be evaluated.

// selectorFunctions return a part of their first argument unchanged.
var selectorFunctions = []string{"get", "index", "first", "last"}

// visibleTexts lists the texts within a value. It returns nil if a template computed an unknown
// part, which can then be any text.
func (e *Evaluator) visibleTexts(v any) []string {
	texts := []string{""} // `get` gives it for a missing entry
	for queue := []any{v}; len(queue) > 0; queue = queue[1:] {
		e.chargeVisit(0) // the rendering budget ends the loop if a map contains itself
		if m, ok := asMap(queue[0]); ok {
			for _, entry := range m {
				queue = append(queue, entry)
			}
			continue
		}
		switch v := queue[0].(type) {
		case nil, missing, bool, int, int64, float64: // these hold no text
		case string:
			texts = append(texts, v)
		case []any:
			queue = append(queue, v...)
		case *choice:
			queue = append(queue, v.then, v.otherwise)
		case *unknown:
			// A hidden chart value, or the result of an earlier selection, has only the visible texts added below.
			v = withWritesSoFar(v)                            // `set` or `merge` may have modified it
			if !v.isRawChartValue && v.possibleTexts == nil { // It is computed.
				return nil
			}
			texts = append(texts, v.possibleTexts...)
			queue = append(queue, v.standIn)
		default:
			return nil
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

// includeOneOf calls the template that an unknown name selects among some texts, as an if-else chain. It
// skips the name's probable value, name.standIn, which the caller has evaluated.
func (e *Evaluator) includeOneOf(name *unknown, texts []string, dot any) (any, error) {
	for i, text := range texts {
		if _, defined := e.templates[text]; !defined {
			continue
		}
		hasProbableValue := !name.standInIsFiller
		if same(name.standIn, text) && hasProbableValue {
			continue
		}
		selected := func() (any, error) { return e.include(text, dot) }
		others := func() (any, error) { return e.includeOneOf(name, texts[i+1:], dot) }
		return e.evalIfElse(newCondition(name, "is "+text, unlikelyToHold), selected, others)
	}
	return deriveUnknown(name, "include"), nil // a name that occurs only in hidden values is not followed
}
