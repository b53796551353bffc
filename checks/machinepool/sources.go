package machinepool

import (
	"encoding/base64"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// sources returns the variables whose changes the static analysis follows through the module: the
// controller's inputs, and then the module's own variables. Inputs that identify the pool, such as its
// name, never change and are left out.
func (in *Input) sources() []flow.Source {
	var contractInputs, userVariables []flow.Source
	for _, v := range in.Module.Variables {
		s := flow.Source{Name: v.Name, Pairs: typicalChanges[v.Name]}
		if v.Name == contract.BootstrapData {
			s.Form = flow.AsGiven // Track its encoding, starting with base64 as the controller passes it.
		}
		switch input, ok := in.Contract.Input(v.Name); {
		case !ok:
			userVariables = append(userVariables, s)
		case !input.Identity:
			contractInputs = append(contractInputs, s)
		}
	}
	return append(contractInputs, userVariables...)
}

// typicalChanges are pairs of values before and after an everyday change, such as a renewed token. A
// reference alone does not show whether an expression changes with an input, so the analysis evaluates
// it for both values. From 3 to 4 replicas, var.replicas + 1 changes, but var.replicas > 0 does not.
var typicalChanges = map[string][][2]cty.Value{
	contract.BootstrapData: {{payloadWithToken("aaaaaa.0000000000000000"), payloadWithToken("bbbbbb.1111111111111111")}},
	contract.Version:       {{cty.StringVal("v1.31.4+rke2r1"), cty.StringVal("v1.31.5+rke2r1")}},
	contract.NodeLabels:    {{labelsOfAllKinds("a"), labelsOfAllKinds("b", "zone", "c")}},
	contract.Replicas:      {{cty.NumberIntVal(3), cty.NumberIntVal(4)}},
	contract.Tags:          {{tagValues("a"), tagValues("b")}},
	"failure_domains": {
		{trial.StringList("a"), trial.StringList("a", "b")},
		{trial.StringList("a"), trial.StringList()},
	},
	"cluster_failure_domains": {{trial.StringList("a"), trial.StringList("a", "b")}},
	contract.Autoscaling: {
		{autoscalingValue(true, cty.NumberIntVal(1), cty.NumberIntVal(3)), autoscalingValue(true, cty.NumberIntVal(2), cty.NumberIntVal(5))},
		{autoscalingValue(true, cty.NumberIntVal(1), cty.NumberIntVal(3)), autoscalingValue(false, cty.Zero, cty.Zero)},
	},
	contract.BootstrapFormat: {{cty.StringVal("cloud-config"), cty.StringVal("ignition")}},
}

// labelsOfAllKinds returns labels from each namespace that a module may treat differently.
func labelsOfAllKinds(value string, more ...string) cty.Value {
	return stringMap(append(more, "team", value, "example.com/team", value, "node.cluster.x-k8s.io/pool", value,
		"node-restriction.kubernetes.io/pool", value, "node-role.kubernetes.io/worker", value)...)
}

// payloadWithToken returns sample bootstrap data. Its base64 has padding, which reveals a module that
// drops it.
func payloadWithToken(token string) cty.Value {
	text := "## template: jinja\n#cloud-config\nruncmd:\n- kubeadm join 10.0.0.10:6443 --token " + token + "\n" +
		strings.Repeat("- echo \"a line of a payload is long, and there are many: ~!@$%^&*()\"\n", 10)
	return cty.StringVal(base64.StdEncoding.EncodeToString([]byte(text)))
}

func stringMap(pairs ...string) cty.Value {
	out := map[string]cty.Value{}
	for n := 0; n+1 < len(pairs); n += 2 {
		out[pairs[n]] = cty.StringVal(pairs[n+1])
	}
	return cty.MapVal(out)
}

// tagValues returns sample captf_tags, of which only the template can change.
func tagValues(template string) cty.Value {
	return stringMap("captf.io/cluster", "c", "captf.io/namespace", "n", "captf.io/kind", "TerraformMachinePool",
		"captf.io/name", "p", "captf.io/managed-by", "captf", "captf.io/template", template)
}
