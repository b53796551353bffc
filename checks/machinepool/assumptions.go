package machinepool

import (
	"maps"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
)

// An assumption gives the static analysis the values of some inputs, so that it follows only one branch
// of a conditional. Assuming autoscalingOn, this argument does not depend on var.replicas:
//
//	min_size = var.autoscaling.enabled ? var.autoscaling.min : var.replicas
//
// Rules pass an assumption by its name, which is a key of assumedInputs.
const (
	autoscalingOff         = "fixed"
	autoscalingOn          = "scaled"
	autoscalingWithMinZero = "idle"
	autoscalingWithMaxZero = "empty"
	// fixedAtSampleSize has autoscaling off and sampleSize replicas.
	fixedAtSampleSize = "sampled"
	// anyVersionPrefix begins the name of an assumption in which the version is unknown.
	anyVersionPrefix = "any version, "
)

// labelsInclude names the assumption that var.node_labels has this key of restrictedLabels.
func labelsInclude(key string) string { return "label " + key }

// bootstrapFormats each name an assumption without labels and, with withLabelsSuffix, one with labels.
var bootstrapFormats = []string{cloudConfigFormat, ignitionFormat}

const withLabelsSuffix = " with labels"

// formatAssumptions returns the assumptions for each bootstrap format, without and with labels.
func formatAssumptions() []string {
	var out []string
	for _, f := range bootstrapFormats {
		out = append(out, f, f+withLabelsSuffix)
	}
	return out
}

// sampleSize is a number of replicas that no module writes by chance.
const sampleSize = 73

// These are the limits of var.autoscaling in autoscalingOn.
const (
	sampleMinSize = 2
	sampleMaxSize = 7
)

// assumedInputs returns the input values of each assumption, for a Kubernetes release that the module
// accepts.
func assumedInputs(accepted release) map[string]map[string]cty.Value {
	out := map[string]map[string]cty.Value{
		autoscalingOff:         {contract.Autoscaling: autoscalingValue(false, cty.Zero, cty.Zero)},
		autoscalingOn:          {contract.Autoscaling: autoscalingValue(true, cty.NumberIntVal(sampleMinSize), cty.NumberIntVal(sampleMaxSize))},
		autoscalingWithMinZero: {contract.Autoscaling: autoscalingValue(true, cty.Zero, cty.NumberIntVal(sampleMaxSize))},
		autoscalingWithMaxZero: {contract.Autoscaling: autoscalingValue(true, cty.Zero, cty.Zero)},
		fixedAtSampleSize:      {contract.Autoscaling: autoscalingValue(false, cty.Zero, cty.Zero), contract.Replicas: cty.NumberIntVal(sampleSize)},
	}
	for _, key := range restrictedLabels {
		out[labelsInclude(key)] = inputs{contract.NodeLabels: stringMap("team", "a", key, "a")}
	}
	for _, f := range bootstrapFormats {
		out[f] = map[string]cty.Value{contract.BootstrapFormat: cty.StringVal(f), contract.NodeLabels: cty.MapValEmpty(cty.String)}
		out[f+withLabelsSuffix] = map[string]cty.Value{contract.BootstrapFormat: cty.StringVal(f), contract.NodeLabels: stringMap("team", "a")}
	}

	// All assumptions so far also fix the names and the Kubernetes version.
	for _, known := range out {
		maps.Copy(known, assumedNames)
		known[contract.Version] = cty.StringVal(accepted.String())
	}

	// These leave the version open, for the rule that asks whether a new version replaces the instances.
	for _, assumption := range []string{autoscalingOff, autoscalingOn} {
		out[anyVersionPrefix+assumption] = inputs{contract.Autoscaling: out[assumption][contract.Autoscaling]}
	}
	return out
}

// assumedNames give values to the inputs that modules use as for_each keys, because a map with an
// unknown key is unknown as a whole.
var assumedNames = map[string]cty.Value{
	"captf_contract":   cty.StringVal("v1alpha1"),
	"captf_cluster":    cty.ObjectVal(map[string]cty.Value{"name": cty.StringVal("c"), "namespace": cty.StringVal("n")}),
	"captf_object":     cty.ObjectVal(map[string]cty.Value{"kind": cty.StringVal("TerraformMachinePool"), "name": cty.StringVal("p"), "namespace": cty.StringVal("n")}),
	"machinepool_name": cty.StringVal("p"),
}

func autoscalingValue(enabled bool, low, high cty.Value) cty.Value {
	return cty.ObjectVal(map[string]cty.Value{"enabled": cty.BoolVal(enabled), "min": low, "max": high})
}

// moduleRejects returns how certain it is that a validation or condition fails under the assumption
// whenever the resource n exists.
func (in *Input) moduleRejects(assumption string, n *flow.Node) flow.Certainty {
	view := in.flowAssuming(assumption)
	return view.Refuses(view.Node(n.Address()))
}
