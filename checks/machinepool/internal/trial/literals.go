package trial

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// Literal is a text that is written in the module.
type Literal struct {
	Text string
	At   hcl.Range
	// Block is set for the header that a part block of cloudinit_config generates.
	Block *hclsyntax.Block
}

// Literals returns the literals that the value is built from, in order of use. It evaluates the site
// again.
func (sv SiteValue) Literals() []Literal {
	earlier := sv.result.run
	run := earlier.evaluator.withEmptyCache().Start(earlier.Inputs, earlier.Cloud)
	run.assumedOutcomes = earlier.assumedOutcomes
	run.recordsLiterals = true
	sv.site.Evaluate(run)
	return run.literals
}

func (r *Run) recordLiteral(v cty.Value, at hcl.Range) {
	if !r.recordsLiterals {
		return
	}
	if text, isText := AsString(v); isText && at.Filename != "" {
		r.literals = append(r.literals, Literal{Text: text, At: at})
	}
}
