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

// cuts reports a call that takes text apart, or puts white space into it, without
// a look at what the text says: into lines of a length, into characters.
func (i *instance) cuts(e *env, name string, x *hclsyntax.FunctionCallExpr) bool {
	arguments := map[string]int{"regexall": 2, "split": 2, "trim": 2, "trimprefix": 2, "trimsuffix": 2, "substr": 3, "replace": 3}
	if len(x.Args) != arguments[name] {
		return false
	}

	text := func(n int) string { return textOf(e.evaluate(i.strict, x.Args[n])) }
	switch name {
	case "regexall":
		return matchesAnyPayload(text(0))
	case "split":
		return blank(text(0))
	case "trim", "trimprefix", "trimsuffix":
		return text(1) != "" && blank(text(1))
	case "substr":
		return text(1) == "" // a place that moves
	case "replace":
		old := text(1)
		if pattern, ok := regularExpression(old); ok {
			return matchesAnyPayload(pattern)
		}
		return old != "" && blank(old) && blank(text(2))
	}
	return false
}

func blank(s string) bool { return strings.TrimSpace(s) == "" }

// matchesAnyPayload reports a pattern that fits any text alike.
func matchesAnyPayload(pattern string) bool {
	re, err := syntax.Parse(pattern, syntax.Perl)
	return err == nil && pattern != "" && ignoresContent(re)
}

// regularExpression takes the slashes off a pattern of replace.
func regularExpression(old string) (pattern string, ok bool) {
	pattern, opens := strings.CutPrefix(old, "/")
	pattern, closes := strings.CutSuffix(pattern, "/")
	return pattern, opens && closes
}

// base64Alphabet are the characters of a payload as it comes.
const base64Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/="

func ignoresContent(re *syntax.Regexp) bool {
	switch re.Op {
	case syntax.OpLiteral:
		return blank(string(re.Rune))
	case syntax.OpCharClass:
		takesAll := !strings.ContainsFunc(base64Alphabet, func(r rune) bool { return !inClass(re.Rune, r) })
		takesNone := !strings.ContainsFunc(base64Alphabet, func(r rune) bool { return inClass(re.Rune, r) })
		findsLineEnds := takesNone && inClass(re.Rune, '\n')
		return takesAll || findsLineEnds
	}
	return !slices.ContainsFunc(re.Sub, func(s *syntax.Regexp) bool { return !ignoresContent(s) })
}

// inClass looks a character up in pairs of bounds.
func inClass(bounds []rune, r rune) bool {
	for n := 0; n+1 < len(bounds); n += 2 {
		if bounds[n] <= r && r <= bounds[n+1] {
			return true
		}
	}
	return false
}

// assembled looks at how a text holds the payload by trying one out. A payload in
// pieces is whole again where all its characters arrive in their order with
// nothing but white space between them, and edited where they do not.
func (i *instance) assembled(e *env, expr hclsyntax.Expression, v *Value) *Value {
	forms := v.taint.forms
	mayBeWhole := forms != 0 && forms&(Edited|Hashed) == 0
	if !mayBeWhole || !v.isScalar() {
		return v
	}

	payload, got := i.tried(e, expr)
	if got == "" {
		return v
	}
	switch held := formOfPayload(payload, got); {
	case held != 0:
		forms = held
	case forms&Cut != 0:
		forms = Mixed | Edited
	}
	if forms == v.taint.forms {
		return v
	}

	out := *v
	out.taint.forms = forms
	return &out
}

// tried evaluates a text with a known payload; both are empty when the text is
// not known.
func (i *instance) tried(e *env, expr hclsyntax.Expression) (payload, text string) {
	for _, s := range []*module.Scope{i.pairs[0].strict[0], i.pairs[0].likely[0]} {
		if v := e.evaluate(s, expr); v.IsWhollyKnown() && !v.IsNull() && v.Type() == cty.String {
			return textOf(i.run.single.Pairs[0][0]), v.AsString()
		}
	}
	return "", ""
}

// formOfPayload is the form in which a text holds the payload, or 0.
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
	return wanted != "" && found && blank(rest)
}

func containsButForAddedSpace(wanted, text string) bool {
	_, _, found := userdata.CutSkippingSpace(text, strings.TrimSpace(wanted))
	return found
}
