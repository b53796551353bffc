package machinepool

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// allowedLabel is true for exactly the keys k that a kubelet may set.
const allowedLabel = `!can(regex("(^|[.])(kubernetes|k8s)[.]io/", k)) || can(regex("(^|[.])(node|kubelet)[.]kubernetes[.]io/|` +
	`^(kubernetes[.]io/(hostname|os|arch)|beta[.]kubernetes[.]io/(instance-type|os|arch)|` +
	`(topology|failure-domain[.]beta)[.]kubernetes[.]io/(zone|region))$", k))`

func poolLabelsRestricted() Rule {
	const coarseFilter = `!can(regex("(kubernetes|k8s)\\.io/", k))`

	return Rule{
		Meta: model.Meta{
			ID: "pool/labels-restricted", Severity: model.Warning,
			Title: "Node labels are not filtered",
			Why: "A kubelet may set only a few kubernetes.io and k8s.io labels on its Node, and fails to start if it is given others. The module " +
				"must filter them out.",
			Fix:    "Leave out keys below kubernetes.io and k8s.io, except those that a kubelet may set, such as node.kubernetes.io/*.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("{ for k, v in var.node_labels : k => v if "+coarseFilter+" }", "var.node_labels")},
			Passes: model.Example{Args: lint, Files: awsPool(coarseFilter, allowedLabel)},
		},
		Check: eachSink(checkLabelsRestricted),
	}
}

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
		out.Report(cure(f, "filter the labels with: if "+allowedLabel, nil))
		return
	}
}

// passesLabel reports that the only label of a situation reaches the kubelet. It is traced if unknown
// values hide the labels from a trial.
func (in *Input) passesLabel(s *situation, sink *flow.Node) bool {
	t := in.trials()
	if t.rejects(s) || s.mayReject(contract.NodeLabels) {
		return false
	}

	key := sortedKeys(s.Inputs[contract.NodeLabels].AsValueMap())[0]
	data := t.userData(s, sink)
	allowed := t.userData(about(t.all, someLabels)[0], sink)
	switch {
	case slices.Contains(allowed.labelKeys, sampleLabels[0]):
		// What the kubelet gets can be seen, so a copy elsewhere, as in the metadata, does not count.
		return slices.Contains(data.labelKeys, key)
	case strings.Contains(data.code, key) && strings.Contains(data.code, restrictedValue):
		return true
	case strings.Contains(allowed.code, sampleLabels[0]):
		return false
	}
	return in.tracesLabel(sink, key)
}

// tracesLabel follows one label. Its key changes too, since a filter may look at keys alone.
func (in *Input) tracesLabel(sink *flow.Node, key string) bool {
	if labelsIn(in.flows().Free(), sink).Certainty == flow.No {
		return false
	}

	view := in.flows().Following(withLabel(key), flow.Source{
		Name:  contract.NodeLabels,
		Pairs: [][2]cty.Value{{stringMap("team", "a", key, "a"), stringMap("team", "a", key+"s", "b")}},
		Mark:  key,
	})
	return labelsIn(view, sink).Certainty == flow.Yes && in.refuses(withLabel(key), sink) == flow.No
}

// labelsIn looks at the user data, and at the objects that it fetches.
func labelsIn(view *flow.View, sink *flow.Node) flow.Delivery {
	group := view.Node(sink.Address())
	if d := view.Delivers(group, contract.NodeLabels); d.Certainty != flow.No {
		return d
	}
	return view.Fetches(group, contract.NodeLabels)
}

// restrictedLabels has a key from each namespace that a filter may forget.
var restrictedLabels = []string{
	"node-role.kubernetes.io/worker", "node-restriction.kubernetes.io/pool", "example.k8s.io/pool", "kubernetes.io/role", "example.kubernetes.io/pool",
}

const restrictedValue = "restricted-value"
