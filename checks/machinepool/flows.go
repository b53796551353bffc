package machinepool

import (
	"maps"
	"sync"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// flows is the data-flow analysis of the module, made at first use.
func (in *Input) flows() *flow.Analysis {
	in.once.Do(func() {
		in.analysis = flow.Analyse(in.Module, flow.Options{
			Table:    provider.Known(),
			Contract: func(name string) bool { _, ok := in.Contract.Input(name); return ok },
			Sources:  in.sources(),
			Modes:    modes(),
		})
	})
	return in.analysis
}

// editable is the file that a resource is written in, nil when it is not one
// of the module. JSON files are left to people.
func (in *Input) editable(n *flow.Node) *module.File {
	if f := in.fileOf(n.Resource().Block.DefRange()); f != nil && !f.JSON {
		return f
	}
	return nil
}

// setArgument writes a value into an argument of a resource.
func (in *Input) setArgument(n *flow.Node, argument, value string) []model.Edit {
	file, settings := in.editable(n), n.Settings(argument)
	switch {
	case file == nil:
		return nil
	case len(settings) == 0:
		return fix.AddArgument(file, n.Resource().Block, argument, value)
	case settings[0].Expr == nil || settings[0].Attribute.NameRange.Filename != file.Name:
		return nil
	}
	return []model.Edit{fix.Replace(settings[0].Expr.Range(), value)}
}

// Modes in which counts are judged.
const (
	fixedMode  = "fixed"
	scaledMode = "scaled"
	// idleMode is autoscaling that may go down to nothing, emptyMode one with
	// nothing to scale.
	idleMode  = "idle"
	emptyMode = "empty"
	// sampledMode is the fixed mode with a known number of replicas.
	sampledMode = "sampled"
	// anyVersion begins the name of a mode in which the version is left open.
	anyVersion = "any version, "
)

// withLabel names the mode in which the pool has one of restrictedLabels.
func withLabel(key string) string { return "label " + key }

// formats are the values of bootstrap_format, each a mode without labels and, with
// this ending, one with some.
var formats = []string{"cloud-config", "ignition"}

const withLabels = " with labels"

// starts are the modes in which members start.
func starts() []string {
	var out []string
	for _, f := range formats {
		out = append(out, f, f+withLabels)
	}
	return out
}

// sampleSize is a number of replicas that no module writes by chance.
const sampleSize = 73

// The limits of var.autoscaling in scaledMode.
const (
	scaledMin = 2
	scaledMax = 7
)

// modes are the values of inputs in each mode.
var modes = sync.OnceValue(func() map[string]map[string]cty.Value {
	out := map[string]map[string]cty.Value{
		fixedMode:   {contract.Autoscaling: autoscaling(false, cty.Zero, cty.Zero)},
		scaledMode:  {contract.Autoscaling: autoscaling(true, cty.NumberIntVal(scaledMin), cty.NumberIntVal(scaledMax))},
		idleMode:    {contract.Autoscaling: autoscaling(true, cty.Zero, cty.NumberIntVal(7))},
		emptyMode:   {contract.Autoscaling: autoscaling(true, cty.Zero, cty.Zero)},
		sampledMode: {contract.Autoscaling: autoscaling(false, cty.Zero, cty.Zero), contract.Replicas: cty.NumberIntVal(sampleSize)},
	}
	for _, key := range restrictedLabels {
		out[withLabel(key)] = inputs{contract.NodeLabels: stringMap("team", "a", key, "a")}
	}
	for _, f := range formats {
		out[f] = map[string]cty.Value{contract.BootstrapFormat: cty.StringVal(f), contract.NodeLabels: cty.MapValEmpty(cty.String)}
		out[f+withLabels] = map[string]cty.Value{contract.BootstrapFormat: cty.StringVal(f), contract.NodeLabels: stringMap("team", "a")}
	}
	for _, known := range out {
		maps.Copy(known, somePool)
	}
	for _, mode := range []string{fixedMode, scaledMode} {
		out[anyVersion+mode] = inputs{contract.Autoscaling: out[mode][contract.Autoscaling]}
	}
	return out
})

// somePool are inputs that modules use as keys of what they repeat: nothing is known
// of a map with an unknown key.
var somePool = map[string]cty.Value{
	"captf_contract":   cty.StringVal("v1alpha1"),
	"captf_cluster":    cty.ObjectVal(map[string]cty.Value{"name": cty.StringVal("c"), "namespace": cty.StringVal("n")}),
	"captf_object":     cty.ObjectVal(map[string]cty.Value{"kind": cty.StringVal("TerraformMachinePool"), "name": cty.StringVal("p"), "namespace": cty.StringVal("n")}),
	"machinepool_name": cty.StringVal("p"),
	contract.Version:   cty.StringVal("v1.31.4"),
}

func autoscaling(enabled bool, low, high cty.Value) cty.Value {
	return cty.ObjectVal(map[string]cty.Value{"enabled": cty.BoolVal(enabled), "min": low, "max": high})
}

// refuses tells whether every apply with a resource fails in a mode.
func (in *Input) refuses(mode string, n *flow.Node) flow.Certainty {
	view := in.flows().In(mode)
	return view.Refuses(view.Node(n.Address()))
}

// settingText is the value of a setting as text, user variables at their
// defaults.
func settingText(s flow.Setting) (text string, known bool) {
	v := s.Value
	if !v.IsWhollyKnown() {
		v = s.Usual
	}
	return flow.Scalar(v)
}
