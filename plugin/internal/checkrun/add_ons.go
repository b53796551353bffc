package checkrun

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// withUntracedAddOns returns a reader that does not trace the hidden inputs of add-ons. That rests on
// assumptions about those inputs, which --require-complete refuses.
func (r reader) withUntracedAddOns() reader {
	r.allowsUntracedAddOns = !r.Policy.options.RequireComplete
	return r
}

// compareSource compares the sides of the source. It traces the hidden inputs of an add-on, such as
// cert-manager with a values Secret, only if something may use the add-on's objects.
func (r reader) compareSource(ctx context.Context) (*comparison, error) {
	c, err := r.Source.compare(ctx, r.withUntracedAddOns())
	if err != nil {
		return nil, err
	}
	if _, isPreflight := r.Source.(*Sync); !isPreflight {
		return r.traceUsedAddOns(c)
	}

	// The plan of a preflight has no graph in which single units could be rendered again.
	if len(evaluate.AddOnsToTrace(c.change, r.Policy.machineKinds)) > 0 {
		return r.Source.compare(ctx, r)
	}
	return c, nil
}

// traceUsedAddOns repeats a comparison until nothing uses an untraced add-on. Each round traces at least one more.
func (req *Request) traceUsedAddOns(c *comparison) (*comparison, error) {
	for {
		units := evaluate.AddOnsToTrace(c.change, req.Policy.machineKinds)
		if len(units) == 0 {
			return c, nil
		}
		var err error
		if c, err = c.repeat(pipeline.Tracing(units)); err != nil {
			return nil, err
		}
	}
}
