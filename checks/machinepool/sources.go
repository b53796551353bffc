package machinepool

import (
	"encoding/base64"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// sources are the inputs that can change in an object's life: those of the
// contract without the identity, then user variables.
func (in *Input) sources() []flow.Source {
	var known, own []flow.Source
	for _, v := range in.Module.Variables {
		s := flow.Source{Name: v.Name, Pairs: typicalChanges[v.Name]}
		if v.Name == contract.BootstrapData {
			s.Form = flow.AsGiven
		}
		switch input, ok := in.Contract.Input(v.Name); {
		case !ok:
			own = append(own, s)
		case !input.Identity:
			known = append(known, s)
		}
	}
	return append(known, own...)
}

// typicalChanges are changes of inputs that happen: a rotated token, the next
// patch release, an edited label, one more replica, another template, a further
// domain, other limits of the scaler or none.
var typicalChanges = map[string][][2]cty.Value{
	contract.BootstrapData: {{payload("aaaaaa.0000000000000000"), payload("bbbbbb.1111111111111111")}},
	contract.Version:       {{cty.StringVal("v1.31.4+rke2r1"), cty.StringVal("v1.31.5+rke2r1")}},
	contract.NodeLabels:    {{labelsOfAllKinds("a"), labelsOfAllKinds("b", "zone", "c")}},
	contract.Replicas:      {{cty.NumberIntVal(3), cty.NumberIntVal(4)}},
	contract.Tags:          {{tagValues("a"), tagValues("b")}},
	"failure_domains": {
		{trial.Strings("a"), trial.Strings("a", "b")},
		{trial.Strings("a"), trial.Strings()},
	},
	"cluster_failure_domains": {{trial.Strings("a"), trial.Strings("a", "b")}},
	contract.Autoscaling: {
		{autoscaling(true, cty.NumberIntVal(1), cty.NumberIntVal(3)), autoscaling(true, cty.NumberIntVal(2), cty.NumberIntVal(5))},
		{autoscaling(true, cty.NumberIntVal(1), cty.NumberIntVal(3)), autoscaling(false, cty.Zero, cty.Zero)},
	},
	contract.BootstrapFormat: {{cty.StringVal("cloud-config"), cty.StringVal("ignition")}},
}

// labelsOfAllKinds are labels that a module may tell apart by their keys.
func labelsOfAllKinds(value string, more ...string) cty.Value {
	return stringMap(append(more, "team", value, "example.com/team", value, "node.cluster.x-k8s.io/pool", value,
		"node-restriction.kubernetes.io/pool", value, "node-role.kubernetes.io/worker", value)...)
}

// suffixChange is a change of the distribution's suffix alone.
var suffixChange = flow.Source{
	Name:  contract.Version,
	Pairs: [][2]cty.Value{{cty.StringVal("v1.31.4+rke2r1"), cty.StringVal("v1.31.4+rke2r2")}},
}

// payload is padded in base64, so that a module which drops the padding is noticed.
func payload(token string) cty.Value {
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

// tagValues are the fixed tags of an object; only the template can change.
func tagValues(template string) cty.Value {
	return stringMap("captf.io/cluster", "c", "captf.io/namespace", "n", "captf.io/kind", "TerraformMachinePool",
		"captf.io/name", "p", "captf.io/managed-by", "captf", "captf.io/template", template)
}

// lookups follows the suffix as far as it stands there as it came: names made of
// it (v1-31-4-rke2r1) are meant.
func (in *Input) lookups() *flow.View {
	verbatim := suffixChange
	verbatim.Mark = "+"
	return in.flows().Following("lookup", verbatim)
}

// suffixes follows a change of the version's suffix alone.
func (in *Input) suffixes() *flow.View { return in.flows().Following("suffix", suffixChange) }

// minorChange is an upgrade to the next minor release.
var minorChange = flow.Source{
	Name:  contract.Version,
	Pairs: [][2]cty.Value{{cty.StringVal("v1.31.4"), cty.StringVal("v1.32.1")}},
}

// upgrades follows the smallest change of the version that must roll a sink. A
// managed service may take the minor release only, as EKS does.
func (in *Input) upgrades(sink *flow.Node) *flow.View {
	if inService(sink) {
		return in.flows().Following("minor", minorChange)
	}
	return in.flows().Of(contract.Version)
}
