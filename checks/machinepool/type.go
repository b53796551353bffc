package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/zclconf/go-cty/cty"
)

func inputType() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "input/type", Severity: model.Error,
			Title: "A contract input has an incompatible type",
			Why: "A type that is narrower than the contract's, for example an object that requires an attribute which is never passed, fails every " +
				"plan. Wider types are fine: any, a set for a list, fewer or optional attributes.",
			Fix:    "Use the contract's type.",
			Source: "CAPTF MachinePool role, Inputs; tfcapi-lint input/type",
			Fails:  model.Example{Args: lintArgs, Files: inputTypeFails},
			Passes: model.Example{Args: lintArgs, Files: inputTypePasses},
		},
		Check: eachInput(checkInputType),
	}
}

func checkInputType(in *Input, want contract.Input, v *module.Variable, out *model.Sink) {
	subject := "var." + want.Name
	if v.Type == nil {
		f := newFinding(v.Block.DefRange(), subject, "%s has no type, so its value is not validated; the contract specifies %s", want.Name, want.Written)
		edits := fix.AddArgument(in.fileOf(v.Block.DefRange()), v.Block, "type", want.Written)
		out.Report(withSeverity(withFix(f, "add the contract's type", edits), model.Warning))
		return
	}
	at := v.Type.Expr.Range()
	declared, err := contract.ParseType(v.Type.Expr)
	mismatch := ""
	if err == nil {
		mismatch = contract.Refusal(declared, want.Type)
	}
	f := newFinding(at, subject, "")
	switch {
	case err != nil:
		f.Severity, f.Message = model.Warning, "the type of "+want.Name+" cannot be read; the contract says "+want.Written
	case mismatch != "":
		f.Message = "the type of " + want.Name + " " + mismatch
	case declared == cty.DynamicPseudoType && want.Scalar():
		f.Severity, f.Message = model.Info, want.Name+" takes any value where the contract passes a "+want.Written+": mistakes are detected late"
	default:
		return
	}
	out.Report(withFix(f, "use the contract's type: "+want.Written, in.replaceEdits(at, want.Written)))
}

const inputTypeFails = `-- module/variables.tf --
variable "captf_object" {
  type = object({
    kind      = string
    name      = string
    namespace = string
    uid       = string # never passed
  })
}
`

const inputTypePasses = `-- module/variables.tf --
variable "captf_object" {
  type = object({
    name = string           # fewer attributes are fine
    uid  = optional(string) # and so are optional ones
  })
}
variable "failure_domains" {
  type = set(string)
}
`
