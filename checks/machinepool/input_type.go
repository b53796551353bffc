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
			Title: "A variable's type does not accept the value that the Cluster API Terraform provider passes",
			Why: "The module contract of the Cluster API Terraform provider (CAPTF) defines the type of each input variable. If the module " +
				"declares a narrower type, for example an object with a required attribute that CAPTF never passes, every Terraform plan fails. A " +
				"wider type is fine, such as the type `any`, a set instead of a list, or an object with fewer or optional attributes.",
			Fix:    "Set the variable's type to the one that CAPTF passes. The finding gives that type.",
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
		f := newFinding(v.Block.DefRange(), subject, "var.%s has no type, so Terraform does not validate its value", want.Name)
		edits := fix.AddArgument(in.fileOf(v.Block.DefRange()), v.Block, "type", want.Written)
		f = in.withTypeFix(f, "add type = "+want.Written, edits, typeChange{v, cty.DynamicPseudoType, want.Type})
		out.Report(withSeverity(f, model.Warning))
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
		declared = cty.EmptyObject // No read of the variable is known to stay valid.
		f.Severity = model.Warning
		f.Message = "lint cannot parse the type of " + subject + ", so it cannot tell whether the type accepts the value that the Cluster API Terraform provider passes"
	case mismatch != "":
		f.Message = "the type of " + subject + " does not match the value that the Cluster API Terraform provider passes: " + mismatch
	case declared == cty.DynamicPseudoType && want.Scalar():
		f.Severity = model.Info
		f.Message = subject + " has the type any, although the Cluster API Terraform provider always passes a " + want.Written + ". With the exact type, " +
			"Terraform can detect mistakes earlier"
	default:
		return
	}
	out.Report(in.withTypeFix(f, "set type = "+want.Written, in.replaceEdits(at, want.Written), typeChange{v, declared, want.Type}))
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
