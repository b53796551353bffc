package machinepool

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolLabelsRoll() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/labels-roll", Severity: model.Error,
			Title: "A change to the node labels replaces the instances of the pool",
			Why: "node_labels should work like the payload: new instances register with the new labels, and running instances keep theirs. A label " +
				"change that rolls the group restarts every workload.",
			Fix:    "Deliver the labels like the payload, in user data that is updated in place.",
			Source: "CAPTF MachinePool role, Lifecycle (node_labels)",
			Fails:  model.Example{Args: lint, Files: awsPool(`"$Latest"`, `aws_launch_template.lt.latest_version`)},
		},
		Check: reportsRolls(contract.NodeLabels, "a label edit must not replace instances", noRule),
	}
}

func poolLabelsNotRendered() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/labels-not-rendered", Severity: model.Error,
			Title: "Node labels are not applied",
			Why: "Pool instances have no Machine objects, so Cluster API does not copy labels to their Nodes. Unless the module passes node_labels " +
				"to the kubelet's registration, they are silently ignored.",
			Fix: "Render the labels beside the payload (a second MIME part with a kubelet drop-in, for example), or reject labels with a " +
				"precondition.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("--node-labels=${labels}", "")},
		},
		Check: eachSink(func(in *Input, sink *flow.Node, out *model.Sink) {
			v := in.Module.Variable(contract.NodeLabels)
			if v == nil {
				return
			}
			lost, open := in.lacks(sink, contract.NodeLabels)
			switch {
			case lost != nil && lost.Stuck == "":
				f := found(sink.Resource().Block.DefRange(), sink.Address(),
					"var.%s does not reach the user data of %s, and no precondition rejects labels%s: they are silently ignored", contract.NodeLabels, sink.Address(), lost.inFormat())
				f.Related = append(f.Related, related(v.Block.DefRange(), "var."+v.Name, "the input"))
				out.Report(cure(f, "render the labels into the registration of the kubelet, or reject them with a precondition", nil))
			case lost == nil && open:
				in.skipSink(sink, contract.NodeLabels, out)
			}
		}),
	}
}

func poolLabelsRestricted() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/labels-restricted", Severity: model.Info,
			Title: "Node labels are not filtered",
			Why: "A kubelet may set only a few kubernetes.io and k8s.io labels on its Node, and fails to start if it is given others. The module " +
				"must filter them out.",
			Fix:    "Leave out keys that match (^|[.])(kubernetes|k8s)[.]io/ before they are rendered.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails: model.Example{Args: lint, Files: awsPool(
				`{ for k, v in var.node_labels : k => v if !can(regex("(kubernetes|k8s)\\.io/", k)) }`, "var.node_labels")},
		},
		Check: eachSink(checkLabelsRestricted),
	}
}

// restrictedLabels has a key from each namespace that a filter may forget.
var restrictedLabels = []string{
	"node-role.kubernetes.io/worker", "node-restriction.kubernetes.io/pool", "example.k8s.io/pool", "kubernetes.io/role", "example.kubernetes.io/pool",
}

const restrictedValue = "restricted-value"

// shellFilter matches a command or a case pattern that sorts out labels at boot.
var shellFilter = regexp.MustCompile(`(\b(e?grep|sed|awk|jq) |=~).*kubernetes(\W+k8s)?\W+io|\*\.?kubernetes\.io/?\*`)

func checkLabelsRestricted(in *Input, sink *flow.Node, out *model.Sink) {
	t := in.trials()
	for _, s := range about(t.all, restrictedLabel) {
		if !in.passesLabel(s, sink) {
			continue
		}
		if in.hasText(shellFilter) {
			return
		}

		steps := labelsIn(in.flows().Of(contract.NodeLabels), sink).Path
		f := proved(cmp.Or(lastPlace(steps), t.userData(s, sink).at), sink.Address(), steps,
			"with %s, the user data of %s has that label: a kubelet fails to start with it", s.with, sink.Address())
		out.Report(cure(f, "leave out keys of kubernetes.io and k8s.io", nil))
		return
	}
}

// passesLabel reports that the only label of a situation reaches the user data. It is traced
// if unknown values hide the labels from a trial.
func (in *Input) passesLabel(s *situation, sink *flow.Node) bool {
	t := in.trials()
	key := sortedKeys(s.Inputs[contract.NodeLabels].AsValueMap())[0]
	if t.accepts(s) && !s.mayReject(contract.NodeLabels) {
		code := t.userData(s, sink).code
		if strings.Contains(code, key) && strings.Contains(code, restrictedValue) {
			return true
		}

		labelled := about(t.all, someLabels)[0]
		if strings.Contains(t.userData(labelled, sink).code, sampleLabels[0]) {
			return false
		}
	}

	if labelsIn(in.flows().Free(), sink).Certainty == flow.No {
		return false
	}
	return in.labelDelivery(sink, key).Certainty == flow.Yes && in.refuses(withLabel(key), sink) == flow.No
}

// labelDelivery follows one label. Its key changes too, since a filter may look at keys alone.
func (in *Input) labelDelivery(sink *flow.Node, key string) flow.Delivery {
	view := in.flows().Following(withLabel(key), flow.Source{
		Name:  contract.NodeLabels,
		Pairs: [][2]cty.Value{{stringMap("team", "a", key, "a"), stringMap("team", "a", key+"s", "b")}},
		Mark:  key,
	})
	return labelsIn(view, sink)
}

// labelsIn looks at the user data, and at the objects that it fetches.
func labelsIn(view *flow.View, sink *flow.Node) flow.Delivery {
	group := view.Node(sink.Address())
	if d := view.Delivers(group, contract.NodeLabels); d.Certainty != flow.No {
		return d
	}
	return view.Fetches(group, contract.NodeLabels)
}
