package partial

import "slices"

// This file tracks which visible texts an unknown value may be. A chart that takes the name of a
// template from its values then calls one of a few templates, and not any.

// selectors return a part of their first argument as it is.
var selectors = []string{"get", "index", "first", "last"}

// visibleTexts lists the texts within a value. It returns nil if a template computed an unknown
// part, which can then be any text.
func (e *Evaluator) visibleTexts(v any) []string {
	texts := []string{""} // `get` gives it for a missing entry
	for queue := []any{v}; len(queue) > 0; queue = queue[1:] {
		e.visit(0)
		if m, ok := asMap(queue[0]); ok {
			for _, entry := range m {
				queue = append(queue, entry)
			}
			continue
		}
		switch v := queue[0].(type) {
		case nil, missing, bool, int, int64, float64:
		case string:
			texts = append(texts, v)
		case []any:
			queue = append(queue, v...)
		case *choice:
			queue = append(queue, v.then, v.otherwise)
		case *unknown:
			v = e.edited(v)
			if !v.verbatim && v.among == nil {
				return nil
			}
			texts = append(texts, v.among...)
			queue = append(queue, v.standIn)
		default:
			return nil
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

// includeOneOf calls the template that an unknown name selects among some texts.
func (e *Evaluator) includeOneOf(name *unknown, texts []string, dot any) (any, error) {
	for i, text := range texts {
		if _, defined := e.templates[text]; !defined || same(name.standIn, text) && !name.invented {
			continue
		}
		selected := func() (any, error) { return e.include(text, dot) }
		others := func() (any, error) { return e.includeOneOf(name, texts[i+1:], dot) }
		return e.fork(ask(name, "is "+text, false), selected, others)
	}
	return derive(name, "include"), nil // a name that only a wholly hidden source has is not followed
}
