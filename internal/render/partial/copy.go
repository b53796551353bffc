package partial

import (
	"reflect"
	"slices"
)

// deepCopy copies the maps and lists of a value.
func (e *Evaluator) deepCopy(v any) any { return e.cloneAt(v, false, 0) }

// copyAsJSON is deepCopy, but numbers get the type that encoding and decoding them gives.
func (e *Evaluator) copyAsJSON(v any) any { return e.cloneAt(v, true, 0) }

func (e *Evaluator) cloneAt(v any, asJSON bool, depth int) any {
	e.chargeVisit(depth)
	if m, ok := asMap(v); ok {
		out := make(map[string]any, len(m))
		for key, entry := range m {
			out[key] = e.cloneAt(entry, asJSON, depth+1)
		}
		return e.trackNewMap(out)
	}
	switch v := v.(type) {
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = e.cloneAt(item, asJSON, depth+1)
		}
		return out
	case *choice:
		return &choice{v.when, e.cloneAt(v.then, asJSON, depth+1), e.cloneAt(v.otherwise, asJSON, depth+1), v.size}
	case *unknown:
		out := *withWritesSoFar(v)
		out.standIn = e.cloneAt(v.standIn, asJSON, depth+1)
		if v.aliases != nil {
			out.aliases, out.includedWrites = newAliasNode(e.nextTimestamp()), ""
		}
		return &out
	case []string:
		if asJSON && v != nil {
			return plainList(v)
		}
		return e.trackNewValue(slices.Clone(v))
	case int, int64:
		if asJSON {
			return float64(reflect.ValueOf(v).Int())
		}
	}
	return v
}
