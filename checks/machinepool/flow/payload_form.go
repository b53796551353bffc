package flow

import (
	"encoding/base64"
	"regexp/syntax"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/userdata"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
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

	argumentText := func(n int) string { return textOf(e.evaluate(i.fixedInputsScope, x.Args[n])) }
	switch name {
	case "regexall":
		return matchesAnyPayload(argumentText(0))
	case "split":
		return isBlank(argumentText(0))
	case "trim", "trimprefix", "trimsuffix":
		return argumentText(1) != "" && isBlank(argumentText(1))
	case "substr":
		return argumentText(1) == "" // The offset is not constant, as in a loop over chunks.
	case "replace":
		old := argumentText(1)
		if pattern, ok := cutRegexpSlashes(old); ok {
			return matchesAnyPayload(pattern)
		}
		return old != "" && isBlank(old) && isBlank(argumentText(2))
	}
	return false
}

func isBlank(s string) bool { return strings.TrimSpace(s) == "" }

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

func ignoresContent(re *syntax.Regexp) bool {
	switch re.Op {
	case syntax.OpLiteral:
		return isBlank(string(re.Rune))
	case syntax.OpCharClass:
		takesAll := !strings.ContainsFunc(base64Alphabet, func(r rune) bool { return !inClass(re.Rune, r) })
		takesNone := !strings.ContainsFunc(base64Alphabet, func(r rune) bool { return inClass(re.Rune, r) })
		findsLineEnds := takesNone && inClass(re.Rune, '\n')
		return takesAll || findsLineEnds
	}
	return !slices.ContainsFunc(re.Sub, func(s *syntax.Regexp) bool { return !ignoresContent(s) })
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

// refinePayloadForm corrects the encodings in which a text holds the bootstrap payload, by evaluating
// it with a sample payload. A payload that was split (Cut) is intact if all its characters arrive in
// order with only white space between them. Otherwise it counts as edited.
func (i *moduleInstance) refinePayloadForm(e *env, expr hclsyntax.Expression, v *Value) *Value {
	forms := v.taint.payloadEncodings
	mayBeWhole := forms != 0 && forms&(Edited|Hashed) == 0
	if !mayBeWhole || !v.isScalar() {
		return v
	}

	payload, got := i.evalWithSample(e, expr)
	if got == "" {
		return v
	}
	switch observed := formOfPayload(payload, got); {
	case observed != 0:
		forms = observed
	case forms&Cut != 0:
		forms = Mixed | Edited
	}
	if forms == v.taint.payloadEncodings {
		return v
	}

	out := *v
	out.taint.payloadEncodings = forms
	return &out
}

// evalWithSample returns the first sample value of the tracked input, and the text of expr for that
// value, if necessary with the defaults of user variables. Both are empty if the text is unknown.
func (i *moduleInstance) evalWithSample(e *env, expr hclsyntax.Expression) (payload, text string) {
	for _, s := range []*module.Scope{i.sampleInputScopes[0].fixedInputsScopes[0], i.sampleInputScopes[0].userDefaultsScopes[0]} {
		if v := e.evaluate(s, expr); v.IsWhollyKnown() && !v.IsNull() && v.Type() == cty.String {
			return textOf(i.run.soleTrackedInput.Pairs[0][0]), v.AsString()
		}
	}
	return "", ""
}

// formOfPayload returns how text holds the base64 payload: unchanged (AsGiven), decoded (Text), encoded
// again (Twice), inside a larger text (Mixed), or not at all (0).
func formOfPayload(payload, text string) Form {
	plain, isEncoded := decodeBase64(payload)
	encodedAgain := base64.StdEncoding.EncodeToString([]byte(payload))
	switch {
	case equalButForAddedSpace(payload, text), decodeToSameText(payload, text):
		return AsGiven
	case isEncoded && equalButForAddedSpace(plain, text):
		return Text
	case equalButForAddedSpace(encodedAgain, text):
		return Twice
	case containsButForAddedSpace(payload, text), isEncoded && containsButForAddedSpace(plain, text):
		return Mixed
	}
	return 0
}

func decodeToSameText(payload, text string) bool {
	wanted, isEncoded := decodeBase64(payload)
	if !isEncoded {
		return false
	}
	got, isEncoded := decodeBase64(strings.Join(strings.Fields(text), ""))
	return isEncoded && equalButForAddedSpace(wanted, got)
}

func decodeBase64(text string) (plain string, ok bool) {
	decoded, err := base64.StdEncoding.DecodeString(text)
	return string(decoded), err == nil
}

func equalButForAddedSpace(wanted, text string) bool {
	rest, found := userdata.CutPrefixSkippingSpace(text, strings.TrimSpace(wanted))
	return wanted != "" && found && isBlank(rest)
}

func containsButForAddedSpace(wanted, text string) bool {
	_, _, found := userdata.CutSkippingSpace(text, strings.TrimSpace(wanted))
	return found
}
