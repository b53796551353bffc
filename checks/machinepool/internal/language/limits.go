package language

import (
	"errors"
	"strings"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/function/stdlib"
)

// These limits keep a malicious file from exhausting memory or time. Real modules stay far below them.
const (
	// valueLimit bounds the elements of a value, and textLimit its text; what is
	// larger counts as unknown.
	valueLimit = 4_000
	textLimit  = 1 << 20
	// repeatLimit bounds numbers that make text longer.
	repeatLimit = 10_000
)

var errTooLarge = errors.New("the value is too large")

// Oversized reports whether a value exceeds the limits, as one that doubles at each of many steps does.
func Oversized(v cty.Value) bool {
	count, text := 0, 0
	err := cty.Walk(v, func(_ cty.Path, v cty.Value) (bool, error) {
		count++
		if v.IsKnown() && !v.IsNull() && !v.IsMarked() && v.Type() == cty.String {
			text += len(v.AsString())
		}
		if count > valueLimit || text > textLimit {
			return false, errTooLarge
		}
		return true, nil
	})
	return err != nil
}

// withSizeGuard wraps f so that it returns an unknown value if huge is true for its arguments.
func withSizeGuard(f function.Function, huge func(args []cty.Value) bool) function.Function {
	return function.New(&function.Spec{
		VarParam: anyArgument,
		Type: func(args []cty.Value) (cty.Type, error) {
			if huge(args) {
				return cty.DynamicPseudoType, nil
			}
			return f.ReturnTypeForValues(args)
		},
		Impl: func(args []cty.Value, want cty.Type) (cty.Value, error) {
			if huge(args) {
				return cty.UnknownVal(want), nil
			}
			return f.Call(args)
		},
	})
}

var (
	setProductFunc = withSizeGuard(stdlib.SetProductFunc, hugeProduct)
	formatFunc     = withSizeGuard(stdlib.FormatFunc, hugeFormat)
	formatListFunc = withSizeGuard(stdlib.FormatListFunc, hugeFormat)
	indentFunc     = withSizeGuard(stdlib.IndentFunc, hugeIndent)
)

func hugeProduct(args []cty.Value) bool {
	size := 1
	for _, a := range args {
		if a.CanIterateElements() {
			size *= max(a.LengthInt(), 1)
		}
		if size > repeatLimit {
			return true
		}
	}
	return false
}

// hugeFormat reports widths of more than four digits.
func hugeFormat(args []cty.Value) bool {
	if len(args) == 0 || !args[0].IsKnown() || args[0].IsNull() || args[0].Type() != cty.String {
		return false
	}
	digits := 0
	for _, r := range args[0].AsString() {
		if !strings.ContainsRune("0123456789", r) {
			digits = 0
		} else if digits++; digits > 4 {
			return true
		}
	}
	return false
}

func hugeIndent(args []cty.Value) bool {
	if len(args) == 0 || !args[0].IsKnown() || args[0].IsNull() || args[0].Type() != cty.Number {
		return false
	}
	return args[0].GreaterThan(cty.NumberIntVal(repeatLimit)).True()
}
