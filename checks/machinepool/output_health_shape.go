package machinepool

import (
	"slices"
	"strings"

	"github.com/agext/levenshtein"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputHealthShape() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health-shape", Severity: model.Error,
			Title: "The health output has an invalid structure",
			Why: "The Cluster API Terraform provider (CAPTF) expects the health output to be an object with the attributes state and healthy, and " +
				"optionally message and reasons. If the output has a different structure, CAPTF treats the module's outputs as invalid, and " +
				"cannot report the state of the pool.",
			Fix: "Set state to pending, running, degraded, stopped, terminated or unknown, and set healthy to a boolean. If you set message, make " +
				"it a string or null. If you set reasons, make it a list of strings.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: outputHealthShapeFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, f := range healthProblems(in) {
				out.Report(f)
			}
		},
	}
}

// healthProblems checks the structure of every value that the health output may have, such as each
// branch of a conditional.
func healthProblems(in *Input) []model.Finding {
	value, ok := in.outputExpr(contract.Health)
	if !ok {
		return nil
	}
	c := &shapeChecker{in: in, subject: "output." + contract.Health, fallback: value.Expr.Range()}
	for _, alternative := range shape.Alternatives(value) {
		if !c.checkIsObject(alternative, "health") {
			continue
		}
		for _, key := range []string{"state", "healthy"} {
			c.checkRequiredKey(alternative, key, healthKeys, "health")
		}
		c.checkState(alternative, "health.state")
		const nullable, notNullable = true, false
		c.checkAttributeType(alternative, "healthy", "health.healthy", "a boolean", cty.Bool, notNullable)
		c.checkAttributeType(alternative, "message", "health.message", "a string or null", cty.String, nullable)
		c.checkReasons(alternative)
		c.checkMisspeltKeys(alternative)
	}
	return c.findings
}

var healthKeys = []string{"state", "healthy", "message", "reasons"}

// checkReasons reports literals that make reasons other than a list of strings.
func (c *shapeChecker) checkReasons(alternative shape.Alternative) {
	for _, a := range shape.Attribute(alternative.Node, "reasons") {
		if isScalarLiteral(a.Expr) {
			c.report(a, "health.reasons must be a list of strings")
			continue
		}
		if !shape.IsCollection(a.Expr) {
			continue
		}
		_, isListLiteral := a.Expr.(*hclsyntax.TupleConsExpr)
		for _, e := range shape.Elements(a.Node) {
			v, ok := literalValue(e.Expr)
			if !ok || v.Type() == cty.String {
				continue
			}
			// A filter or compact() may remove a null; output/invalid-value sees whether it does.
			if isListLiteral || !v.IsNull() {
				c.report(e, "an entry of health.reasons must be a string")
			}
		}
	}
}

// checkMisspeltKeys reports misspelt optional keys, which the controller would ignore.
func (c *shapeChecker) checkMisspeltKeys(alternative shape.Alternative) {
	o, ok := alternative.Expr.(*hclsyntax.ObjectConsExpr)
	if !ok {
		return
	}
	for _, key := range []string{"message", "reasons"} {
		if shape.Item(o, key) != nil {
			continue
		}
		if written, expr := similarKey(o, key, healthKeys); expr != nil {
			c.reportWithFix(alternative.At(expr), "the Cluster API Terraform provider ignores the key "+written+" in the health output; you probably meant "+key, "rename the key to "+key, "")
		}
	}
}

func similarKey(o *hclsyntax.ObjectConsExpr, key string, known []string) (string, hclsyntax.Expression) {
	for _, item := range o.Items {
		name := module.KeyText(item.KeyExpr)
		if name == "" || slices.Contains(known, name) {
			continue
		}
		plain := strings.ToLower(strings.ReplaceAll(strings.ReplaceAll(name, "_", ""), "-", ""))
		if plain == strings.ReplaceAll(key, "_", "") || levenshtein.Distance(plain, strings.ReplaceAll(key, "_", ""), nil) <= 2 {
			return name, item.KeyExpr
		}
	}
	return "", nil
}

const outputHealthShapeFails = `-- module/outputs.tf --
output "health" {
  value = { state = "Running", healthy = true }
}
`
