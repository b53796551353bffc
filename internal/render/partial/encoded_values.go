package partial

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// encode evaluates toYaml or toJson on a partly unknown value. The text is unknown as a whole, so the
// value is kept beside it. That keeps replicas known in both of these:
//
//	{{ dict "replicas" 3 "key" .secret | toYaml }}              only the leaf "key" is unknown
//	{{ dict "replicas" 3 "key" .secret | toYaml | fromYaml }}   decode returns the kept value
//
// applyOpaque calls the real function, with a concrete stand-in for each unknown part. summarize describes any
// value as a single unknown one.
func (e *Evaluator) encode(name string, v any) (any, error) {
	result, err := e.applyOpaque(name, []any{v})
	if err != nil {
		return nil, err
	}
	text := e.print(result)
	if len(text) != 1 {
		return result, nil // the value can be kept only on a piece that is the whole text
	}

	whole := &text[0]
	whole.encoded = &encodedValue{value: e.copyAsJSON(v), format: name}
	if lacksAnyStandIn(v) {
		whole.text = "" // "null" would claim to know the value
	}
	if m := e.entriesIfMap(v); m != nil && name == "toYaml" {
		whole.encoded.leaves = e.unknownLeaves(m, nil)
	}
	return text, nil
}

// lacksAnyStandIn reports whether v is unknown, and nil stands in for it only because nothing better was found.
func lacksAnyStandIn(v any) bool {
	u, ok := v.(*unknown)
	return ok && u.standInIsFiller && u.standIn == nil
}

// entriesIfMap returns nil unless v is a map. A choice, which is one of two values under an unknown condition,
// counts as a map if it is rendered as one.
func (e *Evaluator) entriesIfMap(v any) map[string]any {
	entries, isMap := asMap(v)
	if _, isChoice := v.(*choice); isChoice {
		_, isMap = asMap(e.summarize(v).standIn)
		entries, _ = e.asReadableMap(v)
	}
	if !isMap {
		return nil
	}
	return entries
}

type encodedValue struct {
	value any
	// format is the function that wrote it.
	format string
	// leaves are its unknown parts. They are nil unless it is a map in YAML.
	leaves []leaf
}

// leaf is an unknown value within a map, with the keys and indexes that lead to it.
type leaf struct {
	path []string
	*unknown
}

// unknownLeaves lists the unknown values within maps and lists, each with its path. A map may also have
// entries of which not even the keys are known. One value under unknownEntriesKey stands for all of those.
func (e *Evaluator) unknownLeaves(v any, path []string) (out []leaf) {
	e.chargeVisit(len(path)) // this stops at a value that contains itself
	v = e.narrowToBranch(v)  // the enclosing `if` may decide a choice
	path = slices.Clip(path)

	m, _ := asMap(v)
	for _, key := range slices.Sorted(maps.Keys(m)) {
		switch {
		case key == unknownEntriesKey:
			out = append(out, leaf{path, e.summarize(m[key])})
		case isMissing(m[key]): // the key was removed, which also changes the unknown entries
			if rest := m[unknownEntriesKey]; rest != nil {
				out = append(out, leaf{path, deriveUnknown(e.summarize(rest), "without", key)})
			}
		default:
			out = append(out, e.unknownLeaves(m[key], append(path, key))...)
		}
	}
	list, _ := v.([]any)
	for i, item := range list {
		out = append(out, e.unknownLeaves(item, append(path, fmt.Sprint(i)))...)
	}
	if isSymbolic(v) { // The value itself is unknown.
		out = append(out, leaf{path, e.summarize(v)})
	}
	return out
}

// decode evaluates fromYaml and its relatives. For a text from encode it returns the original value,
// unless really decoding the rendered text gives something else.
func (e *Evaluator) decode(name string, v any) (any, error) {
	decoded, err := e.applyOpaque(name, []any{v})
	encoded := soleEncodedValue(v)
	if err != nil || encoded == nil || !encoded.isDecodableBy(name) {
		return decoded, err
	}
	original := e.copyAsJSON(encoded.value)
	if !reflect.DeepEqual(e.summarize(original).standIn, e.summarize(decoded).standIn) {
		return decoded, nil
	}
	return original, nil
}

// soleEncodedValue returns nil unless v is a result of encode, with at most white space around it.
func soleEncodedValue(v any) *encodedValue {
	text, _ := v.(Text)
	text = slices.DeleteFunc(slices.Clone(text), func(p piece) bool { return p.kind == literalPiece && isBlank(p.text) })
	if len(text) != 1 {
		return nil
	}
	return text[0].encoded
}

func (v *encodedValue) isDecodableBy(function string) bool {
	_, isMap := asMap(v.value)
	_, isList := v.value.([]any)
	readsFormat := v.format == "toJson" || strings.HasPrefix(function, "fromYaml") // JSON is also YAML
	return readsFormat && (isMap || isList)
}
