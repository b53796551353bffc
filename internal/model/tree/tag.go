package tree

import (
	"strings"

	"go.yaml.in/yaml/v3"
)

// Tag returns the short YAML tag of node i, for example "!!int".
func (t *Tree) Tag(i int) string {
	if tag := t.explicitTag(i); tag != "" {
		return tag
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

// explicitTag returns a tag that does not follow from the node's text, as in `!!str 1`, or "".
func (t *Tree) explicitTag(i int) string {
	if t.extra == nil {
		return ""
	}
	return t.extra.tags[i]
}

// plainTag returns the tag of an unquoted scalar. It decides the common cases itself, and asks the slow
// parser about the rest.
func plainTag(text string) string {
	if isNull(text) {
		return "!!null"
	}
	first := text[0]
	cannotBeNumber := first > '9' // signs, the dot and digits are all at most '9'
	startsNonzeroDigit := '1' <= first && first <= '9'
	switch {
	case cannotBeNumber && !mayBeKeyword(text):
		return "!!str"
	case startsNonzeroDigit && isShortRunOfDigits(text):
		return "!!int"
	case startsNonzeroDigit && isVersionOrHash(text):
		return "!!str"
	}
	return (&yaml.Node{Kind: yaml.ScalarNode, Value: text}).ShortTag()
}

// mayBeKeyword is true for at least <<, ~, true, false, yes, no, null, on and off, in any case.
func mayBeKeyword(text string) bool {
	return len(text) <= len("false") && strings.IndexByte("<~tTfFyYnNoO", text[0]) >= 0
}

// isShortRunOfDigits excludes numbers that may overflow.
func isShortRunOfDigits(text string) bool {
	return len(text) < 10 && strings.Trim(text, "0123456789") == ""
}

// isVersionOrHash recognizes texts such as 1.2.3 and 4f2c. The hexadecimal digit e does not count, as 1e3 is a number.
func isVersionOrHash(text string) bool {
	if strings.ContainsAny(text, "-:") { // It may be a timestamp.
		return false
	}
	return strings.Count(text, ".") > 1 || strings.ContainsAny(text, "abcdf")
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
	if tag := t.explicitTag(i); tag != "" {
		return tag == "!!null"
	}
	return n.kind == Scalar && n.style&Quoted == 0 && isNull(t.Text(i))
}
