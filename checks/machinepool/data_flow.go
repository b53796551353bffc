package machinepool

import (
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// dataFlow returns the static taint analysis of the module, which is built on first use. The taint of a
// value is the set of input variables whose change changes it:
//
//	user_data = var.bootstrap_data   # tainted by bootstrap_data
//	max_size  = 10                   # not tainted
//
// Each method below returns a view: one run of the analysis, with a flow.Node for each resource.
func (in *Input) dataFlow() *flow.Analysis {
	in.dataFlowOnce.Do(func() {
		in.cachedDataFlow = flow.Analyse(in.Module, flow.Options{
			Table:    provider.Known(),
			Contract: func(name string) bool { _, ok := in.Contract.Input(name); return ok },
			Sources:  in.sources(),
			Modes:    assumedInputs(in.acceptedChoice().release),
		})
	})
	return in.cachedDataFlow
}

// allInputsFlow returns the view that tracks every input, with none of their values known.
func (in *Input) allInputsFlow() *flow.View { return in.dataFlow().Free() }

// flowAssuming is like allInputsFlow, with the input values of an assumption such as autoscalingOn.
func (in *Input) flowAssuming(assumption string) *flow.View { return in.dataFlow().In(assumption) }

// sharedFlowIncluding returns a view of many inputs that is sure to tell this one from the others.
// allInputsFlow does not, in a module with very many variables.
func (in *Input) sharedFlowIncluding(input string) *flow.View { return in.dataFlow().Among(input) }

// flowOf tracks a single input. Only such a view records the chains of references that findings show.
func (in *Input) flowOf(input string) *flow.View { return in.dataFlow().Of(input) }

func (in *Input) flowOfInputAssuming(input, assumption string) *flow.View {
	return in.dataFlow().OfIn(input, assumption)
}

// flowOfChange is like flowOf for one particular change, such as from v1.31.4 to v1.32.4.
func (in *Input) flowOfChange(cacheKey string, change flow.Source) *flow.View {
	return in.dataFlow().Following(cacheKey, change)
}

// anyArgument is the path that selects all arguments of a resource.
const anyArgument = "*"

// mayDependOn reports whether a value with this taint can change when the input changes.
func mayDependOn(view *flow.View, taint flow.Taint, input string) bool {
	return view.Of(taint, input) != flow.No
}

func certainlyDependsOn(view *flow.View, taint flow.Taint, input string) bool {
	return view.Of(taint, input) == flow.Yes
}

// countMayDependOn reports whether the input may reach count or for_each of the resource, or of a
// module call around it.
func countMayDependOn(view *flow.View, resource *flow.Node, input string) bool {
	return mayDependOn(view, resource.Presence(), input)
}

// valueWithDefaults returns the value of an argument if users leave the module's own variables at their
// defaults. It may be unknown.
func valueWithDefaults(s flow.Setting) cty.Value {
	if s.Value.IsWhollyKnown() {
		return s.Value
	}
	return s.Usual
}

func settingText(s flow.Setting) (text string, known bool) { return flow.Scalar(valueWithDefaults(s)) }
