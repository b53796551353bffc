package tree

import (
	"strings"

	"go.yaml.in/yaml/v3"
)

// Tag returns the short YAML tag of node i, for example "!!int".
func (t *Tree) Tag(i int) string {
	if t.extra != nil && t.extra.tags[i] != "" {
		return t.extra.tags[i]
	}
	switch {
	case t.Kind(i) == Map:
		return "!!map"
	case t.Kind(i) == List:
		return "!!seq"
	case t.nodes[i].style&Quoted != 0:
		return "!!str"
	}
	return plainTag(t.Text(i))
}

// plainTag returns the tag of an unquoted scalar. It decides the common cases itself, and asks the slow
// parser about the rest.
func plainTag(text string) string {
	if isNull(text) {
		return "!!null"
	}
	const startsOfKeywords = "<~tTfFyYnNoO" // <<, ~, true, false, yes, no, null, on and off
	first := text[0]
	cannotBeNumber := first > '9' // signs, the dot and digits are all at most '9'
	startsNonzeroDigit := '1' <= first && first <= '9'
	switch {
	case cannotBeNumber && (len(text) > len("false") || strings.IndexByte(startsOfKeywords, first) < 0):
		return "!!str"
	case startsNonzeroDigit && len(text) < 10 && strings.Trim(text, "0123456789") == "":
		return "!!int"
	case startsNonzeroDigit && !strings.ContainsAny(text, "-:") && (strings.Count(text, ".") > 1 || strings.ContainsAny(text, "abcdf")):
		return "!!str" // This is a version or a hash. A timestamp would have "-" or ":".
	}
	return (&yaml.Node{Kind: yaml.ScalarNode, Value: text}).ShortTag()
}

func isNull(text string) bool {
	switch text {
	case "", "~", "null", "Null", "NULL":
		return true
	}
	return false
}

// Null reports whether node i is null.
func (t *Tree) Null(i int) bool {
	n := &t.nodes[i]
	if t.extra != nil && t.extra.tags[i] != "" {
		return t.extra.tags[i] == "!!null"
	}
	return n.kind == Scalar && n.style&Quoted == 0 && isNull(t.Text(i))
}
