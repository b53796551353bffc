package flow

import (
	"regexp/syntax"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// splitsRegardlessOfContent reports whether a call only splits text or changes its white space, as when
// wrapping lines. The bootstrap payload, here var.s, can survive such a call:
//
//	regexall(".{1,2}", var.s)            true
//	replace(var.s, "/(.{2})/", "$1\n")   true
//	replace(var.s, "one", "1")           false
func (i *moduleInstance) splitsRegardlessOfContent(e *env, name string, x *hclsyntax.FunctionCallExpr) bool {
	argumentCounts := map[string]int{"regexall": 2, "split": 2, "trim": 2, "trimprefix": 2, "trimsuffix": 2, "substr": 3, "replace": 3}
	if len(x.Args) != argumentCounts[name] {
		return false
	}

	// argumentText is "" for an argument that is not constant.
	argumentText := func(n int) string { return textOf(e.evaluate(i.fixedInputsScope, x.Args[n])) }
	switch name {
	case "regexall":
		return matchesAnyPayload(argumentText(0))
	case "split":
		return isBlank(argumentText(0))
	case "trim", "trimprefix", "trimsuffix":
		return isKnownWhiteSpace(argumentText(1))
	case "substr":
		return argumentText(1) == "" // The offset is not constant, as in a loop over chunks.
	case "replace":
		old := argumentText(1)
		if pattern, ok := cutRegexpSlashes(old); ok {
			return matchesAnyPayload(pattern)
		}
		return isKnownWhiteSpace(old) && isBlank(argumentText(2))
	}
	return false
}

func isBlank(s string) bool { return strings.TrimSpace(s) == "" }

func isKnownWhiteSpace(s string) bool { return s != "" && isBlank(s) }

// matchesAnyPayload reports whether a regular expression treats all base64 text alike.
func matchesAnyPayload(pattern string) bool {
	re, err := syntax.Parse(pattern, syntax.Perl)
	return err == nil && pattern != "" && ignoresContent(re)
}

// cutRegexpSlashes returns the pattern if old has the form /pattern/, which replace treats as a regular
// expression.
func cutRegexpSlashes(old string) (pattern string, ok bool) {
	pattern, opens := strings.CutPrefix(old, "/")
	pattern, closes := strings.CutSuffix(pattern, "/")
	return pattern, opens && closes
}

const base64Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/="

// ignoresContent reports whether re cannot tell one base64 character from another.
func ignoresContent(re *syntax.Regexp) bool {
	switch re.Op {
	case syntax.OpLiteral:
		return isBlank(string(re.Rune))
	case syntax.OpCharClass:
		matched := 0
		for _, r := range base64Alphabet {
			if inClass(re.Rune, r) {
				matched++
			}
		}
		findsLineEnds := matched == 0 && inClass(re.Rune, '\n')
		return matched == len(base64Alphabet) || findsLineEnds
	}
	for _, part := range re.Sub {
		if !ignoresContent(part) {
			return false
		}
	}
	return true
}

// inClass reports whether r is in a character class, given as pairs of bounds.
func inClass(bounds []rune, r rune) bool {
	for n := 0; n+1 < len(bounds); n += 2 {
		if bounds[n] <= r && r <= bounds[n+1] {
			return true
		}
	}
	return false
}
