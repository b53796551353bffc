package policy

import (
	"context"
	"time"

	celgo "github.com/google/cel-go/cel"
	"k8s.io/apiserver/pkg/admission/plugin/cel"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
)

// Budget is the CEL cost that a policy may use for one request. The API server refuses a request that
// exceeds it.
const Budget = celconfig.RuntimeCELCostBudget

// Cost is the cost of one CEL expression.
type Cost struct {
	Name string
	// Compile is the time for one compilation, which an API server does once.
	Compile time.Duration
	// Run is in the units of Budget, and excludes variables that earlier expressions evaluated.
	Run int64
}

// Costs measures each variable of the policy for a request. now is the clock.
func (p *Program) Costs(ctx context.Context, w Write, now func() time.Time) ([]Cost, error) {
	var texts []string
	var all []cel.ExpressionAccessor
	var out []Cost
	for _, v := range p.Policy.Spec.Variables {
		texts = append(texts, v.Expression)
		out = append(out, Cost{Name: v.Name})
		all = append(all, expression{"", "variables." + v.Name, celgo.AnyType})
	}

	spent := int64(0)
	for i := range out {
		start := now()
		p.compile([]cel.ExpressionAccessor{expression{"", texts[i], celgo.AnyType}})
		out[i].Compile = now().Sub(start)
		_, left, err := w.evaluate(ctx, p.compile(all[:i+1]), Budget)
		if err != nil {
			return nil, err
		}
		out[i].Run = Budget - left - spent
		spent = Budget - left
	}
	return out, nil
}
