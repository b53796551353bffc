package machinepool

import (
	"fmt"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func inputRules() []Rule {
	return passing(skeleton, []Rule{
		inputRequired(),
		inputTagsDeclared(),
		inputType(),
		inputSensitive(),
		inputDefault(),
		inputNullable(),
		inputEphemeral(),
		inputReserved(),
		inputWrongRole(),
		inputUserVariableDefault(),
		inputTagsUnused(),
	})
}

// eachInput makes a rule body from one about a contract input that is declared.
func eachInput(check func(in *Input, want contract.Input, v *module.Variable, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		for _, want := range in.Contract.Inputs {
			if v := in.Module.Variable(want.Name); v != nil {
				check(in, want, v, out)
			}
		}
	}
}

// eachOwnVariable makes a rule body from one about a variable that is no
// contract input.
func eachOwnVariable(check func(in *Input, v *module.Variable, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		for _, v := range in.Module.Variables {
			if _, known := in.Contract.Input(v.Name); !known {
				check(in, v, out)
			}
		}
	}
}

// missingInput tells that a contract input is not declared, at the place where
// the others are.
func missingInput(in *Input, want contract.Input, format string, args ...any) model.Finding {
	at := in.variablesEnd()
	f := found(at, "var."+want.Name, format, args...)
	return cure(f, "declare it with the type that the root module passes", fix.Append(in.fileOf(at), declaration(want)))
}

// variablesEnd is the last variable of the file that declares most of the
// contract's inputs.
func (in *Input) variablesEnd() hcl.Range {
	count, last := map[string]int{}, map[string]hcl.Range{}
	best := ""
	for _, v := range in.Module.Variables {
		at := v.Block.DefRange()
		if _, known := in.Contract.Input(v.Name); known {
			count[at.Filename]++
		}
		if last[at.Filename].Start.Byte <= at.Start.Byte {
			last[at.Filename] = at
		}
		if best == "" || count[at.Filename] > count[best] {
			best = at.Filename
		}
	}
	if best == "" {
		return in.start()
	}
	return last[best]
}

// declaration writes the variable block of a contract input.
func declaration(want contract.Input) string {
	arguments := [][2]string{{"type", want.Written}}
	if want.Default != contract.NoDefault {
		arguments = append(arguments, [2]string{"default", "null"})
	}
	if want.Sensitive {
		arguments = append(arguments, [2]string{"sensitive", "true"})
	}
	width := len(arguments[len(arguments)-1][0]) // each name is longer than the one above
	text := "variable \"" + want.Name + "\" {\n"
	for _, a := range arguments {
		text += fmt.Sprintf("  %-*s = %s\n", width, a[0], a[1])
	}
	return text + "}\n"
}

// constant evaluates an argument that must be a constant; ok is false for an
// absent argument and for anything else.
func constant(a *hclsyntax.Attribute) (v cty.Value, ok bool) {
	if a == nil {
		return cty.NilVal, false
	}
	v, diags := a.Expr.Value(nil)
	return v, !diags.HasErrors() && v.IsWhollyKnown()
}

// flag evaluates a constant boolean argument.
func flag(a *hclsyntax.Attribute, absent bool) bool {
	v, ok := constant(a)
	if !ok {
		return absent
	}
	b, err := convert.Convert(v, cty.Bool)
	if err != nil || b.IsNull() {
		return absent
	}
	return b.True()
}
